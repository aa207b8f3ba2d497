//go:build !js

package configfile

import (
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"go.yaml.in/yaml/v3"
)

func hclTree(text string) ([]*yaml.Node, error) {
	source := hclText(text)
	if line := source.tooDeep(); line > 0 {
		return nil, syntaxError(line, "an expression is nested too deeply")
	}
	file, diags := hclsyntax.ParseConfig(source, "", hcl.InitialPos)
	if diags.HasErrors() {
		line := 0
		if at := diags[0].Subject; at != nil {
			line = at.Start.Line
		}
		return nil, syntaxError(line, "invalid HCL")
	}
	return []*yaml.Node{source.body(file.Body.(*hclsyntax.Body))}, nil
}

type hclText []byte

// tooDeep returns a line at which the recursive parser might overflow its stack, or 0.
func (t hclText) tooDeep() int {
	tokens, _ := hclsyntax.LexConfig(t, "", hcl.InitialPos) // the parser reports errors
	depth, operators := 0, 0
	for _, token := range tokens {
		switch token.Type {
		case hclsyntax.TokenOBrace, hclsyntax.TokenOBrack, hclsyntax.TokenOParen, hclsyntax.TokenTemplateInterp:
			depth++
		case hclsyntax.TokenCBrace, hclsyntax.TokenCBrack, hclsyntax.TokenCParen, hclsyntax.TokenTemplateSeqEnd:
			depth = max(0, depth-1)
		case hclsyntax.TokenBang, hclsyntax.TokenMinus, hclsyntax.TokenQuestion, hclsyntax.TokenStar, hclsyntax.TokenTemplateControl:
			operators++
		}
		if depth > maxDepth || operators > 10_000 {
			return token.Range.Start.Line
		}
	}
	return 0
}

func (t hclText) body(b *hclsyntax.Body) *yaml.Node {
	n := mapping(b.SrcRange.Start.Line)
	byOffset := func(x, y *hclsyntax.Attribute) int { return x.SrcRange.Start.Byte - y.SrcRange.Start.Byte }
	for _, a := range slices.SortedFunc(maps.Values(b.Attributes), byOffset) {
		put(n, a.Name, t.value(a.Expr))
	}
	for _, block := range b.Blocks {
		put(n, strings.Join(append([]string{block.Type}, block.Labels...), "."), t.body(block.Body))
	}
	return n
}

func (t hclText) value(e hclsyntax.Expression) *yaml.Node {
	n := scalar(string(e.Range().SliceBytes(t)), e.Range().Start.Line)
	switch e := e.(type) {
	case *hclsyntax.LiteralValueExpr:
	case *hclsyntax.UnaryOpExpr: // -1
		if t.value(e.Val).Tag != "" {
			n.Tag = computedTag
		}
	case *hclsyntax.TemplateExpr:
		if _, heredoc, ok := strings.Cut(n.Value, "\n"); ok && strings.HasPrefix(n.Value, "<<") {
			n.Value, n.Style = heredoc[:strings.LastIndex(strings.TrimRight(heredoc, "\n"), "\n")+1], yaml.LiteralStyle
		} else if e.IsStringLiteral() {
			value, _ := e.Value(nil) // a literal needs no context
			n.Value = value.AsString()
		} else {
			n.Tag = computedTag
		}
	case *hclsyntax.ObjectConsExpr:
		n = mapping(n.Line)
		for _, item := range e.Items {
			put(n, strings.Trim(string(item.KeyExpr.Range().SliceBytes(t)), `"`), t.value(item.ValueExpr))
		}
	case *hclsyntax.TupleConsExpr:
		n = t.list(e.Exprs, n.Line)
	case *hclsyntax.FunctionCallExpr: // its arguments may hold settings, as in jsonencode({...})
		n = t.list(e.Args, n.Line)
		n.Tag = computedTag
	case *hclsyntax.ConditionalExpr:
		n = t.list([]hclsyntax.Expression{e.TrueResult, e.FalseResult}, n.Line)
		n.Tag = computedTag
	default:
		n.Tag = computedTag
	}
	return n
}

func (t hclText) list(items []hclsyntax.Expression, line int) *yaml.Node {
	n := &yaml.Node{Kind: yaml.SequenceNode, Line: line}
	for _, item := range items {
		n.Content = append(n.Content, t.value(item))
	}
	return n
}
