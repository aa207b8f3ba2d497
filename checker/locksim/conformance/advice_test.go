package conformance

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"log"
	"math/big"
	"net"
	"net/http"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	coordination "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/klog/v2"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
)

// These tests run client-go with the settings that lockcheck recommends, in virtual time. It speaks
// HTTP/2 to a stub of the API server, because its connections decide what a silent outage does.

func TestAdviceForClientGo(t *testing.T) {
	const s = time.Second
	for name, c := range map[string]struct {
		outage  time.Duration
		options []verify.Option
	}{
		"an outage":          {60 * s, nil},
		"a pause too":        {10 * s, []verify.Option{verify.Pause(20 * s)}},
		"a failover too":     {60 * s, []verify.Option{verify.MaxFailover(120 * s)}},
		"a trade":            {3 * s, []verify.Option{verify.MaxFailover(15 * s)}},
		"all kinds":          {10 * s, []verify.Option{verify.OutageKind("all")}},
		"all kinds, longer":  {90 * s, []verify.Option{verify.OutageKind("all"), verify.MaxFailover(200 * s)}},
		"OpenShift's values": {60 * s, []verify.Option{verify.Param("leaseDuration", "137s"), verify.Param("renewDeadline", "107s"), verify.Param("retryPeriod", "26s")}},
	} {
		t.Run(name, func(t *testing.T) {
			r := recommend(t, append(c.options, verify.Outage(c.outage), verify.Timed()))
			settings := map[string]time.Duration{}
			for _, o := range r.Settings {
				settings[o.Name] = mustParse(t, o.After)
			}
			for _, kind := range report.OutageKinds() {
				limit := mustParse(t, r.Availability.Outage(kind).FirstUnsafe)
				// The required length, and the edge of what lockcheck promises.
				for _, length := range []time.Duration{c.outage, max(limit-10*time.Millisecond, time.Millisecond)} {
					stopped, _ := disturb(t, settings, kind, length)
					if lost := stopped > 0; lost && length < limit || !lost && limit == 0 && settings["leader-elect-renew-deadline"] < 45*s {
						t.Errorf("%s, %s for %v: lost %t, but lockcheck's limit is %v", r.Options, kind, length, lost, limit)
					}
				}
			}
			if !r.Partition {
				t.Fatalf("%s is not safe in a partition", r.Options)
			}
			for range 20 { // the follower's polls have a jitter
				stopped, succeeded := disturb(t, settings, report.OutageSilent, 24*time.Hour)
				if stopped == 0 || succeeded < stopped*(100+report.HeadroomPercent)/100 {
					t.Fatalf("%s in a partition: the leader stopped %v after its last renewal, and the next began after %v", r.Options, stopped, succeeded)
				}
			}
		})
	}
}

// A timeout alone does not help against a dead connection, because HTTP/2 keeps using it.
func TestClientGoKeepsADeadConnection(t *testing.T) {
	for _, deadline := range []time.Duration{10 * time.Second, 40 * time.Second, 55 * time.Second} {
		settings := map[string]time.Duration{
			"leader-elect-lease-duration": 2 * deadline, "leader-elect-renew-deadline": deadline,
			"leader-elect-retry-period": 2 * time.Second, "rest.Config.Timeout": 5 * time.Second,
		}
		options := []verify.Option{verify.Outage(time.Second), verify.OutageKind(report.OutageSilent)}
		for name, value := range settings {
			options = append(options, verify.Param(name, value))
		}
		r, err := verify.Check(t.Context(), "k8s", options...)
		if err != nil {
			t.Fatal(err)
		}
		if stopped, _ := disturb(t, settings, report.OutageSilent, time.Second); (stopped > 0) != (r.Violation() != nil) {
			t.Errorf("deadline %v: the leader stopped after %v (0s: never), but lockcheck says %s", deadline, stopped, r.Result.Verdict)
		}
	}
}

func mustParse(t *testing.T, text string) time.Duration {
	t.Helper()
	d, err := time.ParseDuration(text)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func recommend(t *testing.T, options []verify.Option) *report.Recommendation {
	t.Helper()
	target, err := plan.Open("k8s")
	if err != nil {
		t.Fatal(err)
	}
	p, err := verdict.Plan(target, verify.NewRequest(options...))
	if err != nil {
		t.Fatal(err)
	}
	found, err := advice.Tolerances(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	if r := found.Recommendation; r.Options == "" || r.Conflict {
		t.Fatalf("there is no recommendation: %+v", r)
	}
	return found.Recommendation
}

// disturb starts an outage of the leader's network just before a renewal. It returns how long after
// the renewal before that the leader stopped, and the follower began; 0 if they did not.
func disturb(t *testing.T, settings map[string]time.Duration, kind report.OutageKind, length time.Duration) (stopped, succeeded time.Duration) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(klog.NewContext(t.Context(), klog.Logger{})) // which discards
		server, running := startAPIServer(t), sync.WaitGroup{}
		period := settings["leader-elect-retry-period"]
		renewed := time.Now().Add(2 * period)
		from := renewed.Add(period - time.Millisecond)
		faulty := &network{server: server, kind: kind, from: from, to: from.Add(length)}
		var mu sync.Mutex
		note := func(at *time.Duration) {
			mu.Lock()
			defer mu.Unlock()
			if ctx.Err() == nil {
				*at = time.Since(renewed)
			}
		}
		for _, c := range []struct {
			name      string
			network   *network
			callbacks leaderelection.LeaderCallbacks
		}{
			{"A", faulty, leaderelection.LeaderCallbacks{OnStartedLeading: func(context.Context) {}, OnStoppedLeading: func() { note(&stopped) }}},
			{"B", &network{server: server}, leaderelection.LeaderCallbacks{OnStartedLeading: func(context.Context) { note(&succeeded) }, OnStoppedLeading: func() {}}},
		} {
			client, err := coordination.NewForConfig(&rest.Config{
				Host: "https://127.0.0.1", TLSClientConfig: rest.TLSClientConfig{Insecure: true}, Dial: c.network.dial, Proxy: http.ProxyURL(nil),
				Timeout: settings["rest.Config.Timeout"], ContentConfig: rest.ContentConfig{ContentType: "application/json"},
			})
			if err != nil {
				t.Fatal(err)
			}
			running.Go(func() {
				leaderelection.RunOrDie(ctx, leaderelection.LeaderElectionConfig{
					Lock: &resourcelock.LeaseLock{
						LeaseMeta: metav1.ObjectMeta{Namespace: "test", Name: "lock"}, Client: client, LockConfig: resourcelock.ResourceLockConfig{Identity: c.name},
					},
					LeaseDuration: settings["leader-elect-lease-duration"], RenewDeadline: settings["leader-elect-renew-deadline"], RetryPeriod: period,
					Callbacks: c.callbacks,
				})
			})
			defer c.network.close()
			synctest.Wait()
		}
		time.Sleep(3*settings["leader-elect-lease-duration"] + 8*period)
		mu.Lock()
		cancel()
		mu.Unlock()
		running.Wait()
	})
	return stopped, succeeded
}

// apiServer holds one Lease, and accepts connections from [network.dial].
type apiServer struct {
	incoming chan net.Conn
	closed   chan struct{}

	mu      sync.Mutex
	lease   *coordinationv1.Lease
	version int
}

func (s *apiServer) Accept() (net.Conn, error) {
	select {
	case conn := <-s.incoming:
		return conn, nil
	case <-s.closed:
		return nil, net.ErrClosed
	}
}

func (s *apiServer) Close() error   { close(s.closed); return nil }
func (s *apiServer) Addr() net.Addr { return &net.TCPAddr{} }

func (s *apiServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var sent coordinationv1.Lease
	_ = json.NewDecoder(r.Body).Decode(&sent) // a GET has no body
	s.mu.Lock()
	status := http.StatusOK
	switch {
	case r.Method == http.MethodGet && s.lease == nil:
		status = http.StatusNotFound
	case r.Method == http.MethodGet:
	case s.lease != nil && sent.ResourceVersion != s.lease.ResourceVersion:
		status = http.StatusConflict
	default:
		s.version++
		sent.ResourceVersion, s.lease = strconv.Itoa(s.version), &sent
	}
	lease := s.lease
	s.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	if w.WriteHeader(status); status == http.StatusOK {
		_ = json.NewEncoder(w).Encode(lease)
	}
}

func startAPIServer(t *testing.T) *apiServer {
	public, private, _ := ed25519.GenerateKey(rand.Reader)
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	s := &apiServer{incoming: make(chan net.Conn), closed: make(chan struct{})}
	server := &http.Server{
		Handler: s, ErrorLog: log.New(io.Discard, "", 0),
		TLSConfig: &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: private}}},
	}
	go func() { _ = server.ServeTLS(s, "", "") }()
	t.Cleanup(func() {
		_ = server.Close()
		time.Sleep(48 * time.Hour) // for the timers of both sides
	})
	return s
}

// A network connects one client to the server, and has an outage from one time to another.
type network struct {
	server   *apiServer
	kind     report.OutageKind
	from, to time.Time

	mu    sync.Mutex
	conns []net.Conn
}

func (n *network) down() bool { return !time.Now().Before(n.from) && time.Now().Before(n.to) }

func (n *network) dial(context.Context, string, string) (net.Conn, error) {
	if n.down() && n.kind == report.OutageFail {
		return nil, errors.New("connection refused")
	}
	client, near := net.Pipe()
	far, server := net.Pipe()
	n.mu.Lock()
	n.conns = append(n.conns, near, far)
	n.mu.Unlock()
	go n.forward(near, far, true)
	go n.forward(far, near, false)
	select {
	case n.server.incoming <- server:
	case <-n.server.closed:
	}
	return client, nil
}

// forward carries one direction of a connection. It always reads, as a socket's buffer does.
func (n *network) forward(from, to net.Conn, request bool) {
	opened, chunks := time.Now(), make(chan []byte, 1000)
	go func() {
		defer close(chunks)
		for {
			buffer := make([]byte, 4096)
			size, err := from.Read(buffer)
			if err != nil {
				return
			}
			chunks <- buffer[:size]
		}
	}()
	for chunk := range chunks {
		switch {
		case n.kind == report.OutageSilent && opened.Before(n.to) && !time.Now().Before(n.from):
			continue
		case !n.down() || n.kind == report.OutageLostResponse && request:
		case n.kind == report.OutageHang:
			time.Sleep(time.Until(n.to))
		default:
			_, _ = from.Close(), to.Close()
		}
		_, _ = to.Write(chunk)
	}
	_ = to.Close()
}

func (n *network) close() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, conn := range n.conns {
		_ = conn.Close()
	}
}
