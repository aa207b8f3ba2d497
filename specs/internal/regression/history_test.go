package regression_test

import (
	"testing"

	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// The history must order a client that works without a grant among the real holders.
func TestOrderOfClientWithoutGrant(t *testing.T) {
	const (
		noListing = "zkqueue --recheck no --property no-stale-write "
		fenced    = noListing + "--guard reject-lower "
		withIDs   = fenced + "--clients 3 --faults crash=1 --generators 1 "

		twoWaiters = "--recheck no --clients 3 --guard reject-lower --property applied-in-order "
	)

	type row struct{ name, args, want string }
	rows := []row{
		{"it overtakes the holder", noListing + "--clients 3 --faults crash", "unsafe"},
		{"its znode passes the store's check", noListing + "--clients 3 --faults crash=1 --guard in-store", "unsafe"},
		{"its token fences off the holder", fenced + "--clients 3 --faults crash=1", "safe"},
		{"it is older than a later znode", fenced + "--watch parent --faults reap=1", "safe"},
		{"it is newer than an earlier znode", fenced + "--watch parent --resend no --faults loss=2", "safe"},
		{"it loses an adopted znode while it waits", fenced + "--clients 3 --lost timer-keeps-node --faults partition=1", "safe"},
		{"it works twice under an adopted znode", fenced + "--lost timer-keeps-node --faults partition=2", "safe"},
		{"it is not older than its own duplicate", fenced + "--clients 3 --faults crash=2,duplicate=1", "safe"},
		{"its znode is gone before an older one's turn", fenced + "--clients 3 --watch parent --faults reap=1", "safe"},
		{"two of them are two jobs", "zkqueue " + twoWaiters + "--watch parent --faults none", "safe"},
		{"two of them are two jobs in etcd", "etcd " + twoWaiters + "--faults reap=2", "safe"},
		{"it writes another resource", "zkqueue --recheck no --clients 3 --faults crash=1 --workload two-resources --property no-cross-resource-stale-write", "unsafe"},
		{"its job begins with its id", withIDs + "--token snowflake --ticks short", "safe"},
		{"its id can be lower than an older one", withIDs + "--token random", "unsafe"},
		{"its id comes after its job has begun", withIDs + "--token snowflake --ticks short --taken later", "unsafe"},
		{"its id stops nothing without a guard", noListing + "--clients 3 --faults crash=1 --token snowflake --ticks short", "unsafe"},
		{"it has no token", "ttl --acquire-error succeeds --guard reject-lower --faults loss=1 --property no-stale-write", "unsafe"},
	}
	v := func(r row) string { return r.want }
	for _, c := range effort.SampleRows(t, 4, rows, v) {
		t.Run(c.name, func(t *testing.T) {
			row := coreRow{args: c.args}
			req := row.request()
			req.MaxStates, req.First = 100_000, true
			plan, err := libraryPlan(row.lock(), req)
			if err != nil {
				t.Fatal(err)
			}
			r, err := plantest.TryOnly(t.Context(), plan)
			if err != nil {
				t.Fatal(err)
			}

			if got := r.Result.Verdict.String(); got != c.want {
				t.Errorf("%s is %s, want %s", c.args, got, c.want)
			}
		})
	}
}
