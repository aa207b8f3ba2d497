package request

import (
	"math"
	"slices"

	"lockcheck/checker"
)

// A Setting describes one field of [Request].
type Setting struct {
	Flag string // its name on the command line, if it has one
	Key  string // its name in a suite, if it has one; "limits.depth" is nested
	// Commands have the flag. All of them but Table take it for one request.
	Commands Commands
	Scope    Scope
	// Unprinted keeps the flag out of printed commands, which repeat only the verdict.
	Unprinted bool

	Section  Section // of the help; empty is Question
	Help     string
	Want     string   // describes a valid text, which then may not be empty
	Words    []string // the only values; for a bool, those for false and true
	Min, Max int64    // of a number

	field func(*Request) any // returns a pointer to it
}

// Commands is a set of lockcheck's commands.
type Commands uint

// The commands that bind a request.
const (
	Check Commands = 1 << iota
	Graph
	Prove
	Explain
	Threshold
	Map
	Table // compare, with protocols instead of a suite
	Model // step, simulate, export and code, which search nothing
	Init  // it writes a suite, so it has the settings that have a Key

	searching = Check | Graph | Prove | Explain | Threshold | Map
	single    = searching | Model
)

// Scope is how much of a check a setting can change.
type Scope int

// The scopes. Each includes the ones before it.
const (
	_          Scope = iota // a row must choose, because a forgotten scope would drop it from keys
	Resources               // only the cost, or whether the search finishes
	Resolved                // the model's settings; keys hold those, so that spellings share a key
	Result                  // the result, but not the states that a checkpoint holds
	StateSpace              // those too
)

// Section is a heading in the help.
type Section string

// The sections.
const (
	Question  Section = "What to check"
	Modelling Section = "Properties and reductions"
	Limit     Section = "Limits"
)

const wantLength = "a duration, such as 15s"

// Settings has a row for every field of [Request], in the order of printed commands.
var Settings = []*Setting{
	{
		Flag: "variant", Key: "variant", Commands: single, Scope: Resolved, field: func(r *Request) any { return &r.Variant },
		Section: Modelling, Help: "use the protocol's variant `NAME`; lockcheck show lists them",
	},
	{Flag: "config", Scope: Resolved, field: func(r *Request) any { return &r.Config }},
	{
		Flag: "config", Key: "config", Commands: single | Table, Scope: Resolved, field: func(r *Request) any { return &r.ConfigFiles },
		Help: "read the product's options from a deployed or source `FILE`, or FILE#PATH for one part, or FILE#not:PATH to leave it out (- is stdin)", Want: "the name of a file",
	},
	{Scope: Resolved, field: func(r *Request) any { return &r.Params }},
	{Flag: "clients", Scope: Result, field: func(r *Request) any { return &r.AnyClients }}, // front ends take it as a parameter
	{
		Flag: "fencing", Key: "fencing", Commands: single | Table, Scope: Resolved, field: func(r *Request) any { return &r.Fencing },
		Help: "let storage check the protocol's fencing tokens on writes",
	},
	{
		Flag: "pause", Key: "pause", Commands: single | Table, Scope: Resolved, field: func(r *Request) any { return &r.Pause },
		Help: "check with the durations and one pause of at most this `DURATION` per hold", Want: wantLength,
	},
	{
		Flag: "delay", Key: "delay", Commands: single | Table, Scope: Resolved, field: func(r *Request) any { return &r.Delay },
		Help: "check with the durations and one message delayed by at most this `DURATION`", Want: wantLength,
	},
	{
		Flag: "clock-jump", Key: "clock-jump", Commands: single | Table, Scope: Resolved, field: func(r *Request) any { return &r.ClockJump },
		Help: "check with the durations and one clock jump of at most this `DURATION`", Want: wantLength,
	},
	{Scope: Result, field: func(r *Request) any { return &r.LoopOptions }},
	{
		Flag: "outage", Key: "outage", Commands: Check | Graph | Threshold | Table, Scope: Result, field: func(r *Request) any { return &r.Outage },
		Help: "require that the holder keeps the lock through an outage of the store of this `DURATION`", Want: wantLength,
	},
	{
		Flag: "outage-kind", Key: "outage-kind", Commands: Check | Graph | Threshold | Table, Scope: Result, field: func(r *Request) any { return &r.OutageKind },
		Help:  "the `KIND` of --outage: calls fail, hang until it ends, are never answered (silent), lose their response (lost-response), or all (default: fail and hang)",
		Words: []string{"fail", "hang", "silent", "lost-response", "all"},
	},
	{
		Flag: "max-failover", Key: "max-failover", Commands: Check | Graph | Threshold | Table, Scope: Result, field: func(r *Request) any { return &r.MaxFailover },
		Help: "require that a waiting client takes over from a dead holder within this `DURATION`", Want: wantLength,
	},
	{
		Flag: "faults", Key: "faults", Commands: single | Table, Scope: Resolved, field: func(r *Request) any { return &r.Faults },
		Help: "faults to inject: default, none, all, or a `LIST` of KIND[=N]; see lockcheck help faults",
	},
	{
		Flag: "timing", Key: "timing", Commands: single&^(Threshold|Map) | Table, Scope: StateSpace, field: func(r *Request) any { return &r.Timed },
		Help: "any: steps may take any time; bounded: use the protocol's durations", Words: []string{"any", "bounded"},
	},
	{
		Flag: "property", Key: "properties", Commands: single | Table, Scope: Result, field: func(r *Request) any { return &r.Properties },
		Section: Modelling, Help: "check property `NAME`, or all, instead of the defaults (repeatable)",
	},
	{
		Flag: "invariant", Commands: single, Scope: StateSpace, field: func(r *Request) any { return &r.Invariants },
		Section: Modelling, Help: "also check that the Murphi expression `EXPR` always holds (repeatable)",
	},
	{
		Flag: "cover", Commands: Graph, Scope: StateSpace, Unprinted: true, field: func(r *Request) any { return &r.Cover },
		Section: Modelling, Help: "draw a shortest trace that reaches the cover `NAME`, such as \"two believers\"",
	},
	{
		Flag: "deadlock", Key: "deadlock", Commands: Check | Graph | Prove | Model, Scope: Resolved, field: func(r *Request) any { return &r.Deadlock },
		Section: Modelling, Help: "what counts as a deadlock (default off; stuttering for a plain model)", Words: []string{"off", "stuck", "stuttering"},
	},
	{
		Flag: "symmetry", Key: "symmetry", Commands: single, Scope: StateSpace, field: func(r *Request) any { return &r.NoSymmetry },
		Section: Modelling, Help: "on: treat clients as interchangeable", Words: []string{"on", "off"},
	},
	{
		Flag: "ranks", Key: "ranks", Commands: single, Scope: StateSpace, field: func(r *Request) any { return &r.NoRanks },
		Section: Modelling, Help: "on: track only the order of tokens, so their number is unbounded", Words: []string{"on", "off"},
	},
	{
		Flag: "max-states", Key: "limits.states", Commands: searching | Table, Scope: Result, field: func(r *Request) any { return &r.MaxStates },
		Section: Limit, Help: "stop after the level that exceeds `N` states", Min: 1, Max: 1 << 50,
	},
	{
		Flag: "max-depth", Key: "limits.depth", Commands: searching, Scope: Result, field: func(r *Request) any { return &r.MaxDepth },
		Section: Limit, Help: "search traces of at most `N` steps", Max: math.MaxInt32,
	},
	{
		Flag: "first", Key: "limits.first", Commands: Check | Graph, Scope: Result, field: func(r *Request) any { return &r.First },
		Section: Limit, Help: "stop after the first level with a violation",
	},
	{
		Flag: "fair", Key: "fair", Commands: Check | Graph, Scope: Result, field: func(r *Request) any { return &r.Fair },
		Section: Modelling, Help: "also check starvation freedom, or the model's leads-to properties, under weak fairness",
	},
	{
		Flag: "prove", Key: "prove", Commands: Check | Graph, Scope: StateSpace, field: func(r *Request) any { return &r.Prove },
		Section: Modelling, Help: "decide safety for any number of clients, as lockcheck prove does",
	},
	{
		Flag: "strict", Key: "strict", Commands: Check | Graph, Scope: Result, field: func(r *Request) any { return &r.Strict },
		Section: Modelling, Help: "report INCOMPLETE instead of SAFE if a cover is never reached",
	},
	{
		Flag: "all-shortest", Commands: Check, Scope: Result, Unprinted: true, field: func(r *Request) any { return &r.AllShortest },
		Section: Modelling, Help: "count the shortest counterexamples",
	},
	{
		Flag: "next", Commands: Check, Scope: Result, Unprinted: true, field: func(r *Request) any { return &r.Next },
		Section: Modelling, Help: "show the next shortest counterexample that differs in more than names; --next=`N` skips N", Min: 1, Max: checker.MostNext,
	},
	{
		Flag: "timeout", Key: "limits.timeout", Commands: searching, Scope: Resources, field: func(r *Request) any { return &r.Timeout },
		Section: Limit, Help: "stop after this `DURATION`",
	},
	{
		Flag: "memory", Commands: searching, Scope: Resources, field: func(r *Request) any { return (*size)(&r.Memory) },
		Section: Limit, Help: "`SIZE` of the memory for states; an untimed search then continues on disk (default: 3/4 of the machine's or container's)",
	},
	{
		Flag: "workers", Commands: searching &^ Threshold, Scope: Resources, field: func(r *Request) any { return &r.Workers },
		Section: Limit, Help: "use `N` parallel workers (default: one per core, as far as --memory allows); the result does not depend on it", Min: 1, Max: 1024,
	},
	{
		Flag: "run-dir", Commands: Check, Scope: Resources, field: func(r *Request) any { return &r.RunDir },
		Section: Limit, Help: "checkpoint a large search in `DIR`, so that it can be resumed", Want: "a directory",
	},
	{
		Flag: "resume", Commands: Check, Scope: Resources, field: func(r *Request) any { return &r.Resume },
		Section: Limit, Help: "resume the search in --run-dir, or start it if there is none",
	},

	// Only programs set these.
	{Scope: Resolved, field: func(r *Request) any { return &r.Untimed }},   // --timing sets it too
	{Scope: Resolved, field: func(r *Request) any { return &r.NoFencing }}, // and --fencing=false this
	{Scope: Resolved, field: func(r *Request) any { return &r.GuardByFencing }},
	{Scope: Resolved, field: func(r *Request) any { return &r.Literal }},
	{Scope: Resolved, field: func(r *Request) any { return &r.Origins }},
	{Scope: Resolved, field: func(r *Request) any { return &r.Sources }},
	{Scope: Resolved, field: func(r *Request) any { return &r.Caveats }},
	{Scope: Resolved, field: func(r *Request) any { return &r.Unsettled }},
	{Scope: Resolved, field: func(r *Request) any { return &r.MustKeepData }},
	{Scope: Resolved, field: func(r *Request) any { return &r.MustRecover }},
	{Scope: Result, field: func(r *Request) any { return &r.Gaps }},
	{Scope: Resolved, field: func(r *Request) any { return &r.ImpliedFaults }},
	{Scope: Resolved, field: func(r *Request) any { return &r.SharedFlags }},
	{Scope: Resolved, field: func(r *Request) any { return &r.TypedTimeout }},
	{Scope: Result, field: func(r *Request) any { return &r.NoTakeoverTime }},
	{Scope: Result, field: func(r *Request) any { return &r.Quick }},
	{Scope: Result, field: func(r *Request) any { return &r.Selected }},
	{Scope: Result, field: func(r *Request) any { return &r.Headline }},
	{Scope: Result, field: func(r *Request) any { return &r.SliceAfter }},
	{Scope: Result, field: func(r *Request) any { return &r.HarmStates }},
	{Scope: Result, field: func(r *Request) any { return &r.FailureStates }},
	{Scope: Result, field: func(r *Request) any { return &r.InTable }},
	{Scope: Result, field: func(r *Request) any { return &r.TableStates }},
	{Scope: Result, field: func(r *Request) any { return &r.GatesLiveness }},
	{Scope: Result, field: func(r *Request) any { return &r.MustHold }},
	{Scope: Resources, field: func(r *Request) any { return &r.ShortAdvice }},
	{Scope: Result, field: func(r *Request) any { return &r.HidesDetails }},
	{Scope: Result, field: func(r *Request) any { return &r.Shortcuts }},
	{Scope: Resources, field: func(r *Request) any { return &r.InMemory }},
	{Scope: Resources, field: func(r *Request) any { return &r.CacheStats }},
	{Scope: Resources, field: func(r *Request) any { return &r.Progress }},
}

// Of returns the settings that a command has flags for.
func Of(command Commands) []*Setting {
	return slices.DeleteFunc(slices.Clone(Settings), func(s *Setting) bool { return s.Commands&command == 0 && (command != Init || s.Key == "") })
}

// The flags that mean the same for every lock, unless its model declares them itself.
const (
	TTLFlag     = "ttl"      // sets the duration with the role lease
	RenewFlag   = "renew"    // sets the duration with the role renew
	JobTimeFlag = "job-time" // the time from acquiring the lock to the last write
)
