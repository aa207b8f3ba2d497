package graphviz

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/emicklei/dot"

	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
)

// States draws a whole state graph.
func States(w io.Writer, r *report.Report, sg *report.StateGraph) error {
	title := fmt.Sprintf("%s: %s, %s", r.Model.Name, prose.Plural(len(sg.States), "state"), prose.Plural(len(sg.Edges), "step"))
	if r.Config.Symmetry {
		title += ", up to renaming"
	}
	g := newGraph(title)
	nodes := make([]dot.Node, len(sg.States))
	for i := range sg.States {
		s := &sg.States[i]
		lines := []string{"<B>" + strconv.Itoa(i) + "</B>"}
		for _, v := range s.State.Vars {
			history := r.Owners.Of(v.Path) == report.History
			switch {
			case v.Defined && !history:
				lines = append(lines, escape(v.Path+" = "+v.Value))
			case v.Defined && v.Value != "0" && v.Value != "false":
				lines = append(lines, grey(v.Path+" = "+v.Value))
			}
		}
		n := g.Node(fmt.Sprintf("s%04d", i)).Attr("label", htmlLines(lines)).Attr("shape", "box")
		if s.Start {
			n.Attr("penwidth", "3")
		}
		if len(s.Violates) > 0 {
			n.Attr("peripheries", "2").Attr("color", "#b00020").Attr("xlabel", strings.Join(s.Violates, ", "))
		}
		nodes[i] = n
	}
	stateEdges(g, nodes, sg.Edges)
	return write(w, g)
}

// stateEdges merges parallel transitions into one edge with several labels.
func stateEdges(g *dot.Graph, nodes []dot.Node, edges []report.GraphEdge) {
	type pair struct{ from, to int }
	labels := map[pair][]string{}
	dashed := map[pair]bool{}
	for _, e := range edges {
		k := pair{e.From, e.To}
		if _, seen := labels[k]; !seen {
			dashed[k] = true
		}
		labels[k] = append(labels[k], escape(scene.WithArgs(e.Step.Rule, &e.Step, "")))
		dashed[k] = dashed[k] && scene.External(&e.Step)
	}
	keys := slices.SortedFunc(maps.Keys(labels), func(a, b pair) int { return cmp.Or(a.from-b.from, a.to-b.to) })
	for _, k := range keys {
		e := g.Edge(nodes[k.from], nodes[k.to]).Attr("label", htmlLines(labels[k]))
		if dashed[k] {
			e.Attr("style", "dashed")
		}
	}
}

// Folded draws a state graph with one node for each class of states.
func Folded(w io.Writer, r *report.Report, f *report.Fold) error {
	title := fmt.Sprintf("%s by %s: %s of %s %s, %s %s, depth %d", r.Model.Name, f.By,
		prose.Plural(len(f.Classes), "class"), report.Number(int64(f.States)), prose.Noun(f.States, "state"),
		report.Number(f.Transitions), prose.Noun(int(f.Transitions), "transition"), f.Depth)
	if r.Config.Symmetry {
		title += ", up to renaming"
	}
	if f.Dropped > 0 {
		title += fmt.Sprintf("; an assume drops %s of the transitions", report.Number(f.Dropped))
	}
	if f.FailedStarts > 0 {
		title += fmt.Sprintf("; without %s that fail", prose.Plural(f.FailedStarts, "start state"))
	}
	if f.Bounded {
		title += "; cut off at the largest token (--ranks off)"
	}
	g := newGraph(title)
	nodes := make([]dot.Node, len(f.Classes))
	for i := range f.Classes {
		nodes[i] = foldNode(g, i, &f.Classes[i])
	}
	for i := range f.Edges {
		e := &f.Edges[i]
		var lines []string
		if e.Back {
			lines = append(lines, "<I>"+escape("no further from the start:")+"</I>")
		}
		for _, t := range e.Rules {
			lines = append(lines, escape(fmt.Sprintf("%s: %s", t.Name, report.Number(int64(t.Count)))))
		}
		var to dot.Node
		if e.To >= 0 {
			to = nodes[e.To]
		} else {
			to = g.Node(fmt.Sprintf("f%04d", i)).Attr("label", htmlLines([]string{"<B>" + escape(e.Fails) + "</B>", "the step fails"})).
				Attr("shape", "box").Attr("peripheries", "2").Attr("color", "#b00020")
		}
		edge := g.Edge(nodes[e.From], to).Attr("label", htmlLines(lines))
		if e.Faults {
			edge.Attr("style", "dashed")
		}
	}
	return write(w, g)
}

func foldNode(g *dot.Graph, i int, c *report.FoldClass) dot.Node {
	var lines []string
	for _, l := range c.Lines {
		lines = append(lines, "<B>"+escape(l)+"</B>")
	}
	for _, l := range c.Alarming {
		lines = append(lines, `<FONT COLOR="#b00020"><I>`+escape(l)+`</I></FONT>`)
	}
	lines = append(lines, escape(prose.Plural(c.States, "state")+c.Note))
	for _, v := range c.Violates {
		lines = append(lines, `<FONT COLOR="#b00020">`+escape(fmt.Sprintf("%s %s %s", report.Number(int64(v.Count)), prose.Verb(v.Count, "violates", "violate"), v.Name))+`</FONT>`)
	}
	n := g.Node(fmt.Sprintf("c%04d", i)).Attr("label", htmlLines(lines)).Attr("shape", "box")
	if c.Start {
		n.Attr("penwidth", "3")
	}
	if len(c.Violates) > 0 {
		n.Attr("peripheries", "2").Attr("color", "#b00020")
	}
	return n
}
