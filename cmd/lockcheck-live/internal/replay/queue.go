package replay

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/proxy"
)

// queueService is a server with a queue of entries that expire with their sessions.
type queueService interface {
	start() (addr, version string, err error)
	// open starts a session that the client library keeps alive.
	open(ctx context.Context, addr, owner string, ttl time.Duration) (*session, error)
	// owners lists the queue, oldest first.
	owners(ctx context.Context) ([]string, error)
}

// session is one attempt of a client.
type session struct {
	enqueue call // its value is the token
	dequeue call
	revoke  call // by an operator

	owner   string
	link    *proxy.Proxy
	expires time.Time // at the earliest
}

// queueDriver replays the specs etcd and zkqueue.
type queueDriver struct {
	*run
	service queueService
	addr    string
	current map[*client]*session
	entries map[int]*session // by the model's entry number
}

func (d *queueDriver) start(context.Context) (err error) {
	d.current, d.entries = map[*client]*session{}, map[int]*session{}
	var version string
	if d.addr, version, err = d.service.start(); err == nil {
		d.Print("Lock:     " + version)
	}
	return err
}

func (d *queueDriver) actions() actions {
	a := actions{
		"Ask": d.ask, "Put": d.enqueue, "Create": d.enqueue,
		"Delete": d.remove, "Reap": d.remove, "ListLowest": d.list, "ListOther": d.list, "SeeOwn": d.list,
	}
	for _, rule := range expiryRules {
		a[rule] = d.remove
	}
	// These only read the queue, which is compared after every step, or are the
	// library's own keep-alives.
	return a.ignore("Learn", "Begin", "Trust", "Watch", "WatchLate", "SeeNone", "SeeExpired", "ListNone", "ListAgain", "Release",
		"DeleteNothing", "End", "Interrupt", "LearnEnd", "Suspend", "SendKeepAlive", "KeepAlive", "KeepAliveLate", "Hear", "HearLate",
		"TimeOutRead", "Reconnect")
}

func (d *queueDriver) ask(ctx context.Context, c *client, s step) error {
	c.beginAttempt()
	link, err := d.connect(c, d.addr)
	if err != nil {
		return err
	}
	began, ttl := time.Now(), d.leaseFor(s, expiryRules...)
	opened, err := d.service.open(ctx, link.Addr(), c.owner(), ttl)
	if err != nil {
		return err
	}
	opened.owner, opened.link, opened.expires = c.owner(), link, began.Add(ttl)
	d.current[c] = opened
	c.send(toService, link, opened.enqueue)
	return nil
}

func (d *queueDriver) enqueue(ctx context.Context, c *client, s step) error {
	token, err := c.deliver(ctx, toService)
	if err != nil {
		return err
	}
	d.entries[s.after.number("latest")] = d.current[c]
	return d.setToken(c, s, token)
}

func (d *queueDriver) list(ctx context.Context, c *client, s step) error {
	owners, err := d.service.owners(ctx)
	if err != nil {
		return err
	}
	if first := slices.Index(owners, c.owner()) == 0; first == (s.Rule == "ListOther") {
		return d.unlessSlow(owners, diverged("%s has another place in the server's queue %v", c.name, owners))
	}
	return nil
}

// remove ends the client's entries that leave the model's queue in this step.
func (d *queueDriver) remove(ctx context.Context, c *client, s step) error {
	remaining := modelQueue(s.after)
	for number, name := range modelQueue(s.before) {
		if remaining[number] != "" || name != c.name {
			continue
		}
		entry := d.entries[number]
		if entry == nil {
			return fmt.Errorf("no step created the entry %d", number)
		}
		delete(d.entries, number)
		var err error
		switch s.Rule {
		case "Delete":
			c.send(toService, entry.link, entry.dequeue)
			_, err = c.deliver(ctx, toService)
		case "Reap":
			_, err = await(ctx, start(ctx, entry.revoke))
		default:
			entry.link.Hold(true)
			err = d.awaitExpiry(ctx, func() (bool, error) {
				owners, err := d.service.owners(ctx)
				return !slices.Contains(owners, entry.owner), err
			})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// modelQueue returns the client of each entry, by entry number.
func modelQueue(state values) map[int]string {
	queue := map[int]string{}
	for path := range state {
		if rest, ok := strings.CutPrefix(path, "entry["); ok && state.number(path) != 0 {
			queue[state.number(path)], _, _ = strings.Cut(rest, "]")
		}
	}
	return queue
}

func (d *queueDriver) compare(ctx context.Context, state values) error {
	owners, err := d.service.owners(ctx)
	if err != nil {
		return err
	}
	var want, got []string
	queue := modelQueue(state)
	for _, number := range slices.Sorted(maps.Keys(queue)) {
		want = append(want, queue[number])
	}
	for _, owner := range owners {
		got = append(got, clientOf(owner))
	}
	if !slices.Equal(got, want) {
		return d.unlessSlow(owners, diverged("the queue is %v in the model, %v on the server", want, got))
	}
	return nil
}

func (d *queueDriver) unlessSlow(owners []string, err error) error {
	for _, entry := range d.entries {
		if !slices.Contains(owners, entry.owner) && errors.Is(unlessPast(entry.expires, err), errTooSlow) {
			return errTooSlow
		}
	}
	return err
}
