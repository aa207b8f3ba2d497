//go:build ci

package main

import (
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"
)

func TestTraceShowsPlainHTTP(t *testing.T) {
	t.Parallel()
	expectOutput(t, "--target etcd --lease 2s --replay acquire.1:delay-response", goProgram(t, "gateway"), 1,
		`A's POST /v3/kv/range {"key":"<lock>"} -> 200 {"revision":"\d+"} .* B's POST /v3/kv/put {"key":"<lock>",.* A's POST /v3/kv/put`)
}

func TestTraceShowsATransactionOverHTTP(t *testing.T) {
	t.Parallel()
	const txn = `POST /v3/kv/txn if create\(<lock>\) = 0 then \[Put <lock> "" with lease \d+\] -> 200`
	expectOutput(t, "--target etcd --lease 2s --replay acquire.2:delay-response", goProgram(t, "gateway", "-txn"), 1,
		`A's `+txn+` true .* B's `+txn+` true `)
}

// blobLeases grants leases of a second. As with Azure's blobs, only a response's status tells the outcome.
func blobLeases() http.HandlerFunc {
	type lease struct {
		id  string
		end time.Time
	}
	var mu sync.Mutex
	leases := map[string]lease{}
	return func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		id, held := r.Header.Get("x-ms-lease-id"), leases[r.URL.Path]
		switch action := r.Header.Get("x-ms-lease-action"); {
		case action == "acquire" && time.Now().After(held.end):
			leases[r.URL.Path] = lease{id, time.Now().Add(time.Second)}
			w.WriteHeader(http.StatusCreated)
		case action == "release" && id == held.id:
			delete(leases, r.URL.Path)
		default:
			w.WriteHeader(http.StatusConflict)
		}
	}
}

func TestTraceShowsTheStatusThatGrantsAndNoSignature(t *testing.T) {
	t.Parallel()
	store := httptest.NewServer(blobLeases())
	defer store.Close()
	const attempt = `B's PUT /c/<lock>\?comp=lease&sig=<secret> x-ms-lease-action: acquire x-ms-lease-id: <B>`
	expectOutput(t, "--upstream "+store.Listener.Addr().String()+" --replay acquire.1:delay-response", goProgram(t, "blob"), 1,
		attempt+` -> 201 \S+ \S+ B has acquired`)
}
