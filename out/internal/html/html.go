// Package html renders results as self-contained pages. They load nothing and
// can be read without JavaScript.
package html

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"strings"
	"sync"

	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/svg"
)

// MaxSteps is the length of the longest trace on a page. Of a longer one the
// page shows the end.
const MaxSteps = 400

var (
	//go:embed result.html
	resultText string
	//go:embed page.css
	style string
	//go:embed page.js
	script string
)

var resultTemplate = parseOnce(resultText)

// parseOnce defers parsing until a page is written, to keep start-up fast.
func parseOnce(text string) func() *template.Template {
	return sync.OnceValue(func() *template.Template {
		return template.Must(template.New("page").Funcs(template.FuncMap{
			"style":  func() template.CSS { return template.CSS(style) },
			"script": func() template.JS { return template.JS(script) },
			"policy": policy,
			"label":  func(s string) string { return strings.TrimSuffix(s, ":") },
		}).Parse(text))
	})
}

// execute fills a template and removes the control characters that its data held.
func execute(t *template.Template, data any) (string, error) {
	var b strings.Builder
	err := t.Execute(&b, data)
	return prose.Printable(b.String()), err
}

// policy returns a content security policy that allows only the page's own
// styles and script, by their hashes.
func policy(withScript bool) string {
	scripts := "'none'"
	if withScript {
		scripts = hash(script)
	}
	return "default-src 'none'; script-src " + scripts + "; style-src " + hash(style) + " " + hash(svg.Style) +
		"; img-src data:; base-uri 'none'; form-action 'none'"
}

func hash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

func tooLarge(what string, maxBytes int) error {
	return fmt.Errorf("html: a page of %s would take more than %s", what, prose.Plural(maxBytes, "byte"))
}
