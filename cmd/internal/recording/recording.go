// Package recording reads stored runs, which are JSON results or ITF traces, and
// replays them on a model.
//
// A recording is not trusted. [Recording.Replay] takes every step with the
// reference interpreter and rejects a file that states anything else. Recordings
// outlive the models that they were made with: see [Recording.Replay] for what is
// compared when the model has changed.
package recording

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"math/big"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/request"
	"lockcheck/cmd/internal/replay"
	"lockcheck/out"
)

// Limits that keep a replay within seconds.
const (
	MaxBytes = 16 << 20 // size of a file
	MaxSteps = 2000     // length of a run

	maxValues = 2_000_000 // steps times variables
	maxDigits = 200       // of one time stamp
)

var (
	errNoTrace = errors.New("the file contains no trace")
	// errOtherFile quotes nothing, because the file may hold secrets.
	errOtherFile = errors.New("not a lockcheck result (--format json) or an ITF trace")
)

// A Recording is a stored run.
type Recording struct {
	// Model is the name of the recorded protocol. It is empty for an ITF trace
	// of another program.
	Model string

	name  string // of the file
	itf   bool
	root  node
	head  node // holds "model" and "config"; missing in another program's trace
	entry node // the violated property
	trace node

	file      string // of the model
	checksum  string
	request   request.Request // without the durations
	durations map[string]string

	property, kind string // what the run violates; empty if the file does not say

	start replay.Recorded
	steps []replay.Recorded
	times []*big.Rat // nil in an untimed run
	loop  *int       // the steps after this many repeat forever; nil in a finite run
}

// Parse reads a JSON result or an ITF trace from the file of that name. If the
// file has several traces, property selects one; "" selects the first.
func Parse(name string, data []byte, property string) (*Recording, error) {
	root, err := parseJSON(data)
	if err != nil && len(data) > 0 && !bytes.HasPrefix(bytes.TrimSpace(data), []byte("{")) {
		err = errOtherFile
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	r := &Recording{name: name, root: root, request: request.Request{Faults: "all"}}
	_, hasStates := root.field("states").value.([]any)
	switch schema := root.field("schema"); {
	case schema.value == out.Schema, schema.value == resultSchemaV1:
		err = r.readResult(property)
	case strings.HasPrefix(fmt.Sprint(schema.value), "lockcheck/"):
		err = schema.errorf("want %s, found %s", out.Schema, schema)
	case hasStates:
		err = r.readITF(property)
	default:
		err = errOtherFile
	}
	if err = cmp.Or(*root.err, err, r.checkTimes()); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	r.migrateTakeover()
	return r, nil
}

// readHead reads the model's identity and configuration.
func (r *Recording) readHead() {
	model, config := r.head.field("model").scalars(), r.head.field("config")
	r.Model, r.file, r.checksum = model["name"], model["file"], model["sha256"]
	mode := config.field("timing").field("mode")
	if mode.text() != "any" && mode.text() != "bounded" {
		mode.failf("want any or bounded, found %s", mode)
	}
	r.durations = config.field("timing").field("durations").scalars()
	r.request = request.Request{
		Params: config.field("params").scalars(), Faults: faultList(config.field("faults")), Timed: mode.text() == "bounded", Untimed: mode.text() == "any",
		NoSymmetry: !as[bool](config.field("symmetry"), "true or false"), NoRanks: !as[bool](config.field("ranks"), "true or false"),
	}
	if invariants := config.field("invariants"); invariants.exists() {
		for _, expr := range invariants.items() {
			r.request.Invariants = append(r.request.Invariants, expr.text())
		}
	}
}

// faultList converts an object of fault budgets to the syntax of --faults.
func faultList(faults node) string {
	var list []string
	for kind, budget := range faults.fields() {
		if kind == "" || strings.ContainsAny(kind, ",= ") {
			budget.failf("invalid fault kind")
		}
		if n := budget.optional(); n != nil {
			kind += "=" + *n
		}
		list = append(list, kind)
	}
	return cmp.Or(strings.Join(list, ","), "none")
}

// readCall reads a step's rule and arguments.
func readCall(step node) replay.Recorded {
	call := replay.Recorded{Rule: step.field("rule").text(), Args: step.field("args").scalars()}
	if call.Rule == "" {
		step.field("rule").failf("the name is empty")
	}
	if actor := step.field("actor"); actor.exists() {
		call.Actor = actor.text()
	}
	return call
}

// readLoop reads where the loop of a fairness counterexample starts.
func (r *Recording) readLoop(loop node) {
	if r.kind != checker.KindLeadsTo {
		if loop.exists() && loop.value != nil {
			loop.failf("an infinite trace can only be replayed as a counterexample of check --fair")
		}
		return
	}
	n, err := strconv.Atoi(loop.scalar())
	if err != nil || n < 0 || n > len(r.steps) {
		loop.failf("want a step from 0 to %d, found %s", len(r.steps), loop)
	}
	r.loop, r.request.Fair = &n, true
}

// checkSize rejects a run that exceeds the limits.
func checkSize(list node, steps, variables int) {
	if steps > MaxSteps {
		list.failf("%d steps; the limit is %d", steps, MaxSteps)
	}
	if steps*variables > maxValues {
		list.failf("%d steps with %d variables; the limit is %d values", steps, variables, maxValues)
	}
}

// readTime reads a step's time stamp, if it has one.
func (r *Recording) readTime(step node) {
	at := step.field("at")
	if !at.exists() {
		return
	}
	t, ok := parseSeconds(at.text())
	if !ok {
		at.failf("want seconds such as 19.602s or 3000/101s, found %s", at)
	}
	r.times = append(r.times, t)
}

// checkTimes requires a time stamp on every step of a timed run.
func (r *Recording) checkTimes() error {
	if r.request.Timed && r.times == nil {
		r.times = []*big.Rat{}
	}
	if r.times != nil && len(r.times) != len(r.steps) {
		return r.trace.errorf("only %d of %d steps have a time", len(r.times), len(r.steps))
	}
	return nil
}

// parseSeconds converts a decimal or a fraction of seconds to exact nanoseconds.
func parseSeconds(text string) (*big.Rat, bool) {
	number, ok := strings.CutSuffix(text, "s")
	if !ok || len(number) > maxDigits || strings.Trim(number, "0123456789./") != "" {
		return nil, false
	}
	v, ok := new(big.Rat).SetString(number)
	if !ok {
		return nil, false
	}
	return v.Mul(v, big.NewRat(1e9, 1)), true
}
