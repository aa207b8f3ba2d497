package code

import "fmt"

// excluded lists the products whose holders the generated client waits for, and that
// wait for it. Tests in cmd/lockcheck-live run each library against the client.
var excluded = map[string]string{
	"curator": "Curator's InterProcessMutex on the path ROOT/NAME",
	"kazoo":   "kazoo's Lock on the path ROOT/NAME",
	"etcd-go": "concurrency.Mutex on the prefix PREFIX/NAME",
}

// exclusion says whether the client can share a lock with the product that it is named
// after.
func exclusion(q Question) string {
	if library := excluded[q.Name]; library != "" {
		return "This client and " + library + " exclude each other. Do not share the lock with any other client."
	}
	return fmt.Sprintf("This client takes only its settings from %s. It does not promise to exclude that product's own clients: both may hold a lock of the same name at once, so do not mix them.", q.Name)
}

// nodeMarker precedes the sequence number in a znode's name. Curator sorts by what
// follows "lock-" and kazoo ignores names without "__lock__", so no name suits both.
func nodeMarker(q Question) string {
	if q.Name == "kazoo" {
		return "__lock__"
	}
	return "_lock-"
}

// refuseBackend rejects a product that shares a spec with the client but not its server.
func (f *family) refuseBackend(q Question) error {
	if f.backend != "" && q.Backend != "" && q.Backend != f.backend {
		return fmt.Errorf("%w: it runs on %s, and the client for its protocol runs on %s", ErrNoClient, q.Backend, f.backend)
	}
	return nil
}
