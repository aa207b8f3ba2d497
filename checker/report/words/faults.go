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
	Noun   string // "client pause"
	Plural string // "client pauses"
	What   string // a clause that says what happens
	// Label is What in about two words, to fit before Kind in a table. It is empty if Kind says as much.
	Label string
	// Keywords are what a user may call it instead, in lower case.
	Keywords []string

	// Rank puts first, counting from 1, the faults that a reader is likely to meet and to assume
	// covered. It is 0 for the others.
	Rank      int
	AtService bool // a picture shows it in the service's lane, whichever client it affects
	OfStore   bool // a server of the lock's store fails
	Lasting   bool // it is a condition, and a model may count each request that it affects
	Reserved  bool // only users' models have rules for it

	Name  string // Short and Aside
	Short string // with its article, if it takes one: "a client pause"
	Aside string // the product's own terms for it, in parentheses after a space
}

// WithSize names one fault of a length or size: "a client pause of 20s".
func (f Fault) WithSize(size string) string {
	if f.Kind == "freeze" {
		return "a VM suspended for " + size
	}
	return f.Short + " of " + size
}

// faults describes the standard kinds, in the order of murphi.FaultKinds. {store} stands for the system that holds the lock.
var faults = []Fault{
	{Kind: "pause", Label: "client stalls", Group: "client", Rank: 2,
		Noun: "client pause", Plural: "client pauses", What: "the client stalls, as in garbage collection",
		Keywords: []string{"gc", "gc-pause", "garbage-collection", "stop-the-world", "stw", "swap", "stall", "sigstop", "throttling"}},
	{Kind: "freeze", Label: "VM suspended", Group: "client",
		Noun: "suspended VM", Plural: "suspended VMs", What: "the client's VM stops, and its clock too",
		Keywords: []string{"suspend", "vm", "vm-suspend", "live-migration", "hibernate"}},
	{Kind: "crash", Label: "client dies", Group: "client", Noun: "client crash", Plural: "client crashes", What: "the client dies without releasing the lock",
		Keywords: []string{"kill", "sigkill", "oom", "oomkill", "die"}},
	{Kind: "renewal-stops", Label: "no renewal", Group: "client",
		Noun: "stopped renewal", Plural: "stopped renewals", What: "renewals stop while the work continues",
		Keywords: []string{"watchdog", "heartbeat", "keepalive", "keep-alive"}},
	{Kind: "delay", Label: "late message", Group: "network", Rank: 5,
		Noun: "delayed message", Plural: "delayed messages", What: "a request, write or response arrives late",
		Keywords: []string{"latency", "slow-network", "late"}},
	{Kind: "loss", Label: "lost message", Group: "network", Noun: "lost message", Plural: "lost messages", What: "a request, write or response is dropped",
		Keywords: []string{"drop", "packet-loss", "lost"}},
	{Kind: "duplicate", Label: "sent twice", Group: "network",
		Noun: "repeated request", Plural: "repeated requests", What: "a retry delivers a request or write twice",
		Keywords: []string{"retry", "retries", "resend", "redelivery", "duplication"}},
	{Kind: "reorder", Group: "network", Reserved: true,
		Noun: "reordered messages", Plural: "reordered messages", What: "a message overtakes an earlier one"},
	{Kind: "partition", Label: "lock cut off", Group: "network", Rank: 3,
		Noun: "network partition", Plural: "network partitions", What: "the client reaches the data but not the lock",
		Keywords: []string{"netsplit", "network-partition", "disconnect", "unreachable"}},
	{Kind: "clock-jump", Label: "server time", Group: "service", Rank: 6, AtService: true,
		Noun: "clock jump", Plural: "clock jumps", What: "a wall clock steps, as when NTP corrects it",
		Keywords: []string{"ntp", "clock", "skew", "clock-skew", "leap-second", "time-jump"}},
	{Kind: "drift", Group: "service", Reserved: true,
		Noun: "clock drift", Plural: "clock drift", What: "clocks run at different rates"},
	{Kind: "reap", Label: "lock deleted", Group: "service", AtService: true,
		Noun: "deleted lock", Plural: "deleted locks", What: "an operator or cleanup job deletes the lock",
		Keywords: []string{"delete", "eviction", "evict", "maxmemory", "force-unlock"}},
	{Kind: "session-late", Group: "service", Reserved: true,
		Noun: "late session expiry", Plural: "late session expiries", What: "a client learns late that its session ended"},
	{Kind: "restart", Label: "server reboots", Group: "service", Rank: 4, AtService: true, OfStore: true,
		Noun: "restart of {store}", Plural: "restarts of {store}", What: "a server restarts: downtime or lost writes",
		Keywords: []string{"reboot", "persistence", "aof", "rdb", "fsync", "power-loss", "flush", "flushall"}},
	{Kind: "failover", Label: "new leader", Group: "service", Rank: 1, AtService: true, OfStore: true,
		Noun: "failover of {store}", Plural: "failovers of {store}", What: "the leader changes: downtime or lost writes",
		Keywords: []string{"sentinel", "cluster", "replica", "replication", "standby", "promotion", "elasticache", "switchover"}},
	{Kind: "stale-leader", Label: "2 leaders", Group: "service", Lasting: true, AtService: true, OfStore: true,
		Noun: "replaced leader that still serves", Plural: "replaced leaders that still serve", What: "a replaced leader keeps answering requests",
		Keywords: []string{"split-brain", "old-primary", "old-leader", "zombie"}},
}

// CompareProminence orders kinds by [Fault.Rank], with the unranked last.
func CompareProminence(a, b string) int {
	return cmp.Or(FaultOf("", a).Rank, len(faults)) - cmp.Or(FaultOf("", b).Rank, len(faults))
}

// A store is the system that holds a lock, with its own terms for some faults.
type store struct {
	name   string
	faults []Fault
}

var redisFaults = []Fault{
	{Kind: "renewal-stops", Noun: "stopped watchdog", Plural: "stopped watchdogs", What: "the watchdog stops while the work continues"},
	{Kind: "reap", Noun: "deleted lock key", Plural: "deleted lock keys", What: "only the lock's key is deleted or evicted"},
	{Kind: "restart", Noun: "Redis restart", Plural: "Redis restarts", What: "Redis loses its keys by restart or eviction"},
	{Kind: "failover", Noun: "Redis failover", Aside: " (Sentinel, Cluster)", Plural: "Redis failovers", What: "Sentinel or Cluster promotes a stale replica"},
	{Kind: "stale-leader", Noun: "replaced primary that still serves", Plural: "replaced primaries that still serve", What: "a replaced primary keeps answering requests"},
}

// stores are by the backend of a catalogue entry.
var stores = map[string]store{
	"Redis":                         {"Redis", redisFaults},
	"Redlock (several Redis nodes)": {"a Redis node", redisFaults[:2]},
	"etcd":                          {name: "etcd"},
	"Chubby":                        {name: "Chubby"},
	"Consul":                        {name: "Consul"},
	"ZooKeeper":                     {"ZooKeeper", []Fault{{Kind: "reap", Noun: "deleted znode", Plural: "deleted znodes"}}},
	"Kubernetes":                    {"the API server", []Fault{{Kind: "reap", Noun: "deleted Lease", Plural: "deleted Leases", What: "an operator or cleanup job deletes the Lease"}}},
	"DynamoDB":                      {name: "DynamoDB"},
	"SQL databases":                 {name: "the database"},
	"MongoDB":                       {name: "MongoDB"},
	"Object stores":                 {name: "the object store"},
	"Hazelcast":                     {name: "Hazelcast"},
	"File systems":                  {name: "the file server"},
	"Amazon SQS":                    {"SQS", []Fault{{Kind: "duplicate", Noun: "second delivery by SQS", Plural: "second deliveries by SQS", What: "a standard queue delivers a second copy"}}},
}

// Store names the system that holds the lock, for a backend of the catalogue or "".
func Store(backend string) string { return cmp.Or(stores[backend].name, "the lock service") }

// Faults returns the standard kinds, grouped by what fails, in the terms of a backend.
func Faults(backend string) (all []Fault) {
	for _, f := range faults {
		all = append(all, f.inTermsOf(backend))
	}
	return all
}

// inTermsOf returns the fault in a backend's own words, such as "deleted znode" for "deleted lock",
// and fills in Short and Name.
func (f Fault) inTermsOf(backend string) Fault {
	for _, own := range stores[backend].faults {
		if own.Kind == f.Kind {
			f.Noun, f.Plural = own.Noun, own.Plural
			f.Aside = own.Aside
			f.What = cmp.Or(own.What, f.What)
		}
	}
	f.Noun = strings.ReplaceAll(f.Noun, "{store}", Store(backend))
	f.Plural = strings.ReplaceAll(f.Plural, "{store}", Store(backend))

	f.Short = f.Noun
	takesArticle := f.Noun != f.Plural // "clock drift" does not
	if takesArticle {
		f.Short = "a " + f.Noun
	}
	f.Name = f.Short + f.Aside
	return f
}

// FaultOf describes one kind. A kind that a model declares itself keeps its name.
func FaultOf(backend, kind string) Fault {
	for _, f := range faults {
		if f.Kind == kind {
			return f.inTermsOf(backend)
		}
	}
	name := "the fault " + kind
	return Fault{Kind: kind, Group: "other", Noun: "fault " + kind, Plural: name, Name: name, Short: name}
}

// Hint returns a clause that leads from a user's word, such as "Sentinel" or "redis-failover",
// to the flag for that fault. It returns "" if the word means none.
func Hint(word string) string {
	fault, found := FaultMeant(word)
	if !found {
		return ""
	}
	return "for " + fault.Name + " (" + fault.What + "), use --faults " + fault.Kind
}

// FaultMeant returns the standard fault that a word, or a part of it, is a name for.
func FaultMeant(word string) (Fault, bool) {
	isSeparator := func(r rune) bool { return r == ' ' || r == '-' || r == '_' }
	parts := strings.FieldsFunc(strings.ToLower(word), isSeparator)
	whole := strings.Join(parts, "-")

	for _, term := range append([]string{whole}, parts...) {
		for _, fault := range Faults("") {
			namesKind := term == fault.Kind || term == fault.Kind+"s"
			if namesKind || slices.Contains(fault.Keywords, term) {
				return fault, true
			}
		}
	}
	return Fault{}, false
}
