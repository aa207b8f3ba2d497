// Package listing lists and searches the library of locks, for `lockcheck list`. With the same
// vocabulary, it finds the flags that a user may have meant by an unknown one.
package listing

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"lockcheck/checker/report/words"
	"lockcheck/out"
	"lockcheck/specs"
)

// coreLine opens the whole list.
const coreLine = "The core locks   ttl, ttl-fencing, redlock, zkqueue, zkqueue-fencing\n"

// Text prints every entry with its verdict.
func Text(w io.Writer, entries []specs.Entry) error {
	_, err := io.WriteString(w, coreLine+"\n"+entryLines(entries))
	return err
}

// backendGroup holds the entries whose lock one system stores.
type backendGroup struct {
	name                string
	products, protocols []specs.Entry
}

// byBackend groups entries in order of first appearance.
func byBackend(entries []specs.Entry) []backendGroup {
	var groups []backendGroup
	for _, e := range entries {
		i := slices.IndexFunc(groups, func(g backendGroup) bool { return g.name == e.Backend })
		if i < 0 {
			i = len(groups)
			groups = append(groups, backendGroup{name: e.Backend})
		}
		if e.Base != "" {
			groups[i].products = append(groups[i].products, e)
		} else {
			groups[i].protocols = append(groups[i].protocols, e)
		}
	}
	return groups
}

// restriction returns, in parentheses, how a SAFE entry narrows the faults.
func restriction(e specs.Entry) string {
	var parts []string
	if e.Restriction != "" {
		parts = append(parts, "restricted: "+e.Restriction)
	}
	if e.Faults == "none" {
		parts = append(parts, "checked without faults")
	} else if e.Faults != "" && e.Faults != "all" {
		parts = append(parts, "checked only under "+strings.ReplaceAll(e.Faults, ",", ", "))
	}
	if e.Verdict != words.Safe || parts == nil {
		return ""
	}
	return " (" + strings.Join(parts, "; ") + ")"
}

// entryLines gives one line per entry. It reads no spec, which keeps it fast.
func entryLines(entries []specs.Entry) string {
	width := 0
	for _, e := range entries {
		width = max(width, len(e.Name)+1)
	}
	var b strings.Builder
	section := func(heading string, entries []specs.Entry) {
		if len(entries) > 0 {
			fmt.Fprintln(&b, heading)
		}
		for _, e := range entries {
			lead := fmt.Sprintf("  %-6s  %-*s ", strings.ToUpper(e.Verdict), width, e.Name+":")
			fmt.Fprintln(&b, lead+strings.Join(out.Wrap(e.Title+restriction(e), 80-len(lead)), "\n"+strings.Repeat(" ", len(lead))))
		}
	}
	for _, g := range byBackend(entries) {
		section(g.name+": products", g.products)
		section(g.name+": protocols", g.protocols)
		b.WriteByte('\n')
	}
	b.WriteString("Verdicts are those of `lockcheck check NAME`, under the entry's default faults.\n")
	b.WriteString("`lockcheck list WORD` filters; `lockcheck show NAME` describes one entry.\n")
	return b.String()
}

// Overview fits the library on a screen: the names of each store's main
// protocols and products. A main protocol is the store's first of its spec.
func Overview(w io.Writer, entries []specs.Entry) error {
	const column = 15
	var b strings.Builder
	b.WriteString(coreLine)
	variants := 0
	for _, g := range byBackend(entries) {
		var names []string
		for i, e := range g.protocols {
			if slices.ContainsFunc(g.protocols[:i], func(earlier specs.Entry) bool { return earlier.Spec == e.Spec }) {
				variants++
			} else {
				names = append(names, e.Name)
			}
		}
		for _, e := range g.products {
			names = append(names, e.Name)
		}
		store, _, _ := strings.Cut(g.name, " (")
		for _, line := range out.Wrap(strings.Join(names, ", "), 80-column-2) {
			fmt.Fprintf(&b, "%-*s  %s\n", column, store, line)
			store = ""
		}
	}
	fmt.Fprintf(&b, `
lockcheck check NAME  checks one, and lockcheck show NAME describes it
lockcheck list WORD   finds a store, API name or symptom: redis, setnx, stuck
lockcheck list --all  adds verdicts and %d variants, such as ttl-watchdog
`, variants)
	_, err := io.WriteString(w, b.String())
	return err
}
