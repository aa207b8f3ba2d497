package graphviz

import (
	"fmt"
	"slices"

	"github.com/emicklei/dot"

	"lockcheck/out/internal/scene"
)

// loopEdge adds a part of the edge that closes a lasso.
func loopEdge(g *dot.Graph, from, to dot.Node) dot.Edge {
	return g.Edge(from, to).Attr("color", red).Attr("fontcolor", red).Attr("penwidth", "2")
}

// addLoop leads an arrow from the last step back to the first shown step that
// repeats, around the right side of the lanes.
func (d *sequence) addLoop(steps []*scene.Step) {
	first := slices.IndexFunc(steps, func(s *scene.Step) bool { return scene.Repeats(d.Trace, s.Index) })
	if first < 0 {
		return
	}
	var above dot.Node
	for i := first + 1; i <= len(steps); i++ { // row 0 has the headings
		row, rank := d.rows[i], d.g.Subgraph(fmt.Sprintf("row%02d", i))
		n := rank.Node(fmt.Sprintf("r%02d-loop", i))
		n.Attrs("label", "", "shape", "point", "width", "0.02", "color", red, "group", "loop")
		side := loopEdge(rank, row[len(row)-1], n).Attr("minlen", "3").Attr("dir", "none")
		if i == first+1 {
			box(n, "<B>repeats<BR/>forever</B>", red, red, "white")
			side.Attr("dir", "back")
		} else {
			loopEdge(d.g, above, n).Attr("dir", "none").Attr("weight", "1000")
			if i < len(steps) {
				side.Attr("style", "invis")
			}
		}
		above = n
	}
}
