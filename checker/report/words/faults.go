// Package words holds the plain descriptions of the standard faults and of the library's
// properties, in the terms of each store. Results, help and error messages all use them.
//
// It supports lockcheck's own packages and is no part of the API: any release may change it.
package words

import (
	"cmp"
	"slices"
	"strings"
)

// A Fault describes a kind of fault to someone who has not read the manual.
type Fault struct {
	Kind   string // as --faults takes it
	Group  string // what fails: "client", "network" or "service"
	Name   string // with its article: "a client pause"
	Plural string // "client pauses"
	What   string // a clause that says what happens
	// Keywords are what a user may call it instead, in lower case.
	Keywords []string
}

// faults are the standard kinds. {store} stands for the system that holds the lock.
var faults = []Fault{
	{"pause", "client", "a client pause", "client pauses", "the client stalls, as in garbage collection",
		[]string{"gc", "gc-pause", "garbage-collection", "stop-the-world", "stw", "swap", "stall", "sigstop", "throttling"}},
	{"freeze", "client", "a suspended VM", "suspended VMs", "the client's VM stops, and its clock too",
		[]string{"suspend", "vm", "vm-suspend", "live-migration", "hibernate"}},
	{"crash", "client", "a client crash", "client crashes", "the client dies without releasing the lock",
		[]string{"kill", "sigkill", "oom", "oomkill", "die"}},
	{"renewal-stops", "client", "a stopped renewal", "stopped renewals", "renewals stop while the work continues",
		[]string{"watchdog", "heartbeat", "keepalive", "keep-alive"}},
	{"delay", "network", "a delayed message", "delayed messages", "a request, write or response arrives late",
		[]string{"latency", "slow-network", "late"}},
	{"loss", "network", "a lost message", "lost messages", "a request, write or response is dropped",
		[]string{"drop", "packet-loss", "lost"}},
	{"duplicate", "network", "a repeated request", "repeated requests", "a retry delivers a request or write twice",
		[]string{"retry", "retries", "resend", "redelivery", "duplication"}},
	{"reorder", "network", "reordered messages", "reordered messages", "a message overtakes an earlier one", nil},
	{"partition", "network", "a network partition", "network partitions", "the client reaches the data but not the lock",
		[]string{"netsplit", "network-partition", "disconnect", "unreachable"}},
	{"clock-jump", "service", "a clock jump", "clock jumps", "a wall clock steps, as when NTP corrects it",
		[]string{"ntp", "clock", "skew", "clock-skew", "leap-second", "time-jump"}},
	{"drift", "service", "clock drift", "clock drift", "clocks run at different rates", nil},
	{"reap", "service", "a deleted lock", "deleted locks", "an operator or cleanup job deletes the lock",
		[]string{"delete", "eviction", "evict", "maxmemory", "flush", "flushall", "force-unlock"}},
	{"session-late", "service", "a late session expiry", "late session expiries", "a client learns late that its session ended", nil},
	{"restart", "service", "a restart of {store}", "restarts of {store}", "a server restarts and loses recent writes",
		[]string{"reboot", "persistence", "aof", "rdb", "fsync", "power-loss"}},
	{"failover", "service", "a failover of {store}", "failovers of {store}", "a replica takes over without recent writes",
		[]string{"sentinel", "cluster", "replica", "replication", "standby", "promotion", "elasticache", "switchover"}},
	{"stale-leader", "service", "a replaced leader that still serves", "replaced leaders that still serve", "a replaced leader keeps answering requests",
		[]string{"split-brain", "old-primary", "old-leader", "zombie"}},
}

// A store is the system that holds a lock, with its own terms for some faults.
type store struct {
	name   string
	faults []Fault
}

var redisFaults = []Fault{
	{Kind: "renewal-stops", Name: "a stopped watchdog", Plural: "stopped watchdogs", What: "the watchdog stops while the work continues"},
	{Kind: "reap", Name: "a deleted key", Plural: "deleted keys", What: "only the lock's key is deleted or evicted"},
	{Kind: "restart", Name: "a Redis restart", Plural: "Redis restarts", What: "Redis loses its keys by restart or eviction"},
	{Kind: "failover", Name: "a Redis failover (Sentinel, Cluster)", Plural: "Redis failovers", What: "Sentinel or Cluster promotes a stale replica"},
	{Kind: "stale-leader", Name: "a replaced primary that still serves", Plural: "replaced primaries that still serve", What: "a replaced primary keeps answering requests"},
}

// stores are by the backend of a catalogue entry.
var stores = map[string]store{
	"Redis":                         {"Redis", redisFaults},
	"Redlock (several Redis nodes)": {"a Redis node", redisFaults[:2]},
	"etcd":                          {name: "etcd"},
	"Chubby":                        {name: "Chubby"},
	"Consul":                        {name: "Consul"},
	"ZooKeeper":                     {"ZooKeeper", []Fault{{Kind: "reap", Name: "a deleted znode", Plural: "deleted znodes"}}},
	"Kubernetes":                    {"the API server", []Fault{{Kind: "reap", Name: "a deleted Lease", Plural: "deleted Leases", What: "an operator or cleanup job deletes the Lease"}}},
	"DynamoDB":                      {name: "DynamoDB"},
	"SQL databases":                 {name: "the database"},
	"MongoDB":                       {name: "MongoDB"},
	"Object stores":                 {name: "the object store"},
	"Hazelcast":                     {name: "Hazelcast"},
	"File systems":                  {name: "the file server"},
	"Amazon SQS":                    {"SQS", []Fault{{Kind: "duplicate", Name: "a second delivery by SQS", Plural: "second deliveries by SQS", What: "a standard queue delivers a second copy"}}},
}

// Store names the system that holds the lock, for a backend of the catalogue or "".
func Store(backend string) string { return cmp.Or(stores[backend].name, "the lock service") }

// Faults returns the standard kinds, grouped by what fails, in the terms of a backend.
func Faults(backend string) []Fault {
	all := slices.Clone(faults)
	for i := range all {
		f := &all[i]
		for _, own := range stores[backend].faults {
			if own.Kind == f.Kind {
				f.Name, f.Plural, f.What = own.Name, own.Plural, cmp.Or(own.What, f.What)
			}
		}
		f.Name, f.Plural = strings.ReplaceAll(f.Name, "{store}", Store(backend)), strings.ReplaceAll(f.Plural, "{store}", Store(backend))
	}
	return all
}

// FaultOf describes one kind. A kind that a model declares itself keeps its name.
func FaultOf(backend, kind string) Fault {
	for _, f := range Faults(backend) {
		if f.Kind == kind {
			return f
		}
	}
	return Fault{Kind: kind, Group: "other", Name: "the fault " + kind, Plural: "the fault " + kind}
}

// Hint returns a clause that leads from a user's word, such as "Sentinel" or "redis-failover",
// to the flag for that fault. It returns "" if the word means none.
func Hint(word string) string {
	parts := strings.FieldsFunc(strings.ToLower(word), func(r rune) bool { return r == ' ' || r == '-' || r == '_' })
	for _, part := range append([]string{strings.Join(parts, "-")}, parts...) {
		for _, f := range Faults("") {
			if part == f.Kind || part == f.Kind+"s" || slices.Contains(f.Keywords, part) {
				return "for " + f.Name + " (" + f.What + "), use --faults " + f.Kind
			}
		}
	}
	return ""
}
