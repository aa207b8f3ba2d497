package replay

import (
	"context"
	"fmt"
	"strings"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/cmd/lockcheck-live/internal/server"
)

// client is one party of the trace, with its own connections.
type client struct {
	name     string
	attempt  int
	ttl      time.Duration // that the attempt asks for
	token    int64
	writes   int // under the current grant
	paused   bool
	links    []*proxy.Proxy
	requests map[string]*request // in flight, by destination
}

// request is sent in the step in which the server handles it. A delay sends it at
// once instead, and the proxy holds it until that step.
type request struct {
	link     *proxy.Proxy // nil for embedded storage
	call     call
	response <-chan response // nil until it is sent
	cancel   context.CancelFunc
}

// call returns a token, or 1 for success and 0 for rejection.
type call func(context.Context) (int64, error)

type response struct {
	value int64
	err   error
}

func (r *run) client(name string) *client {
	if r.clients[name] == nil {
		r.clients[name] = &client{name: name, requests: map[string]*request{}}
	}
	return r.clients[name]
}

// connect returns a new proxy between a client and a server.
func (r *run) connect(c *client, addr string) (*proxy.Proxy, error) {
	link, err := r.newProxy(addr)
	if err == nil {
		c.links = append(c.links, link)
	}
	return link, err
}

func (c *client) beginAttempt() {
	c.attempt++
	c.token, c.writes = 0, 0
	c.setPaused(false) // a client that crashed during a pause has restarted
}

// owner identifies the current attempt on the server.
func (c *client) owner() string { return fmt.Sprintf("%s#%d", c.name, c.attempt) }

// clientOf is the inverse of [client.owner].
func clientOf(owner string) string {
	name, _, _ := strings.Cut(owner, "#")
	return name
}

func (c *client) send(to string, link *proxy.Proxy, f call) {
	c.requests[to] = &request{link: link, call: f}
}

// deliver lets a request reach its server, even if the client has paused since.
func (c *client) deliver(ctx context.Context, to string) (int64, error) {
	req := c.requests[to]
	if req == nil {
		return 0, fmt.Errorf("client %q has no request in flight to %s", c.name, to)
	}
	delete(c.requests, to)
	if req.link != nil {
		req.link.Hold(false)
		defer req.link.Hold(c.paused)
	}
	if req.response == nil {
		req.response = start(ctx, req.call)
	}
	return await(ctx, req.response)
}

// expect delivers a request and compares its outcome with the model's.
func (c *client) expect(ctx context.Context, to, what string, succeeds bool) (int64, error) {
	value, err := c.deliver(ctx, to)
	if err == nil && (value != 0) != succeeds {
		verb := map[bool]string{true: "accepted", false: "rejected"}
		err = diverged("%s %s %s's %s, which the model %s", to, verb[!succeeds], c.name, what, verb[succeeds])
	}
	return value, err
}

// start runs a call in the background, because not all client libraries return when
// their context ends.
func start(ctx context.Context, f call) <-chan response {
	done := make(chan response, 1)
	go func() {
		value, err := f(ctx)
		done <- response{value, err}
	}()
	return done
}

func await(ctx context.Context, done <-chan response) (int64, error) {
	select {
	case r := <-done:
		return r.value, r.err
	case <-ctx.Done():
		return 0, context.Cause(ctx)
	}
}

// setPaused suspends all traffic of the client, including its library's keep-alives.
func (c *client) setPaused(paused bool) {
	c.paused = paused
	delayed := map[*proxy.Proxy]bool{}
	for _, req := range c.requests {
		delayed[req.link] = delayed[req.link] || req.response != nil
	}
	for _, link := range c.links {
		link.Hold(paused || delayed[link])
	}
}

func (c *client) dropRequests() {
	for _, req := range c.requests {
		if req.response != nil {
			req.cancel() // or the library would resend it
			req.link.Drop()
			req.link.Hold(c.paused)
		}
	}
	clear(c.requests)
}

func (r *run) delay(ctx context.Context, c *client, _ step) error {
	for _, req := range c.requests {
		if req.link == nil || req.response != nil {
			continue
		}
		req.link.Hold(true)
		var delayed context.Context
		delayed, req.cancel = context.WithCancel(r.ctx)
		req.response = start(delayed, req.call)
		if err := server.Poll(ctx, func() (bool, error) { return req.link.Held() > 0 || len(req.response) > 0, nil }); err != nil {
			return err
		}
		r.observe("the proxy holds the request")
	}
	return nil
}

// faultActions are the faults of all specs. Those that only keep a lease from being
// renewed take effect in the step in which it expires.
func faultActions(r *run) actions {
	pause := func(_ context.Context, c *client, s step) error {
		c.setPaused(s.Rule == "Pause" || s.Rule == "Freeze")
		return nil
	}
	return actions{
		"Pause": pause, "Freeze": pause, "Resume": pause, "Thaw": pause,
		"Delay": r.delay, "DelayWrite": r.delay,
		"Lose": func(_ context.Context, c *client, _ step) error {
			c.dropRequests()
			return nil
		},
	}.ignore("Undelay", "UndelayWrite", "Crash", "Cut", "Heal", "StopRenewing", "DelayRenewal", "LoseRenewal",
		"HoldUpKeepAlives", "LoseKeepAlives", "StopKeepAlives")
}
