// Package graphviz renders traces and state graphs in the DOT language. Every
// graph is drawn by the command "dot", with no options.
package graphviz

import (
	"io"
	"strings"

	"github.com/emicklei/dot"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/sequence"
)

func write(w io.Writer, g *dot.Graph) error {
	_, err := io.WriteString(w, g.String()+"\n")
	return err
}

// writeVerdict stands in for the picture of a result that has no trace.
func writeVerdict(w io.Writer, r *report.Report) error {
	g := newGraph()
	addVerdict(g, r)
	return write(w, g)
}

func addVerdict(g *dot.Graph, r *report.Report) {
	header := sequence.VerdictHeader(r, nil)
	header.Notes = append(header.Notes, describe.NoTrace(r))
	entitle(g, header, nil, nil)
	g.Node("empty").Attr("style", "invis") // dot omits a cluster without nodes
}

// Graphviz expands sequences such as \N in HTML-like labels too.
var escaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;", "[", "&#91;", "]", "&#93;", `\`, `\\`)

func escape(s string) string { return escaper.Replace(prose.OneLine(s)) }
