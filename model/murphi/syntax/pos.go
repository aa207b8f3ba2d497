package syntax

// Pos is a position in a source. Line and Col count from 1; Col counts bytes.
// Generated nodes have the zero Pos.
type Pos struct {
	File string // as given to Parse, or the included name
	Line int
	Col  int
}

// Span is the half-open range of source text from Start to End, in one file.
type Span struct{ Start, End Pos }

// Place returns the span; embedding Span makes a type a Node.
func (s Span) Place() Span { return s }

// Node is any node of the syntax tree.
type Node interface{ Place() Span }

// Source is one file of a model: the model itself or an included part.
type Source struct {
	Name     string
	Text     string
	Comments []*Comment // in source order, annotations included
	Library  bool       // read from LoadOptions.Library
}

// Comment is a comment as written, delimiters included.
type Comment struct {
	Span
	Text string
}

// Before reports whether p comes before q in the same file.
func (p Pos) Before(q Pos) bool { return p.Line < q.Line || p.Line == q.Line && p.Col < q.Col }
