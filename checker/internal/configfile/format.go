package configfile

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// extension returns the one that names the format: .yml for app.yml.j2.
func extension(name string) string {
	name = strings.ToLower(name)
	for _, suffix := range []string{".txt", ".j2", ".tmpl", ".tpl", ".template", ".erb", ".example", ".sample", ".dist"} {
		name = strings.TrimSuffix(name, suffix)
	}
	return filepath.Ext(name)
}

func (p *parser) document(name, text string, at place) error {
	var roots []*yaml.Node
	var err error
	switch extension(name) {
	case ".properties", ".env", ".cfg", ".cnf", ".ini", ".sh", ".sql":
		p.lines(text, at)
	case ".go", ".java", ".kt", ".kts", ".scala", ".groovy", ".cs", ".php", ".js", ".jsx", ".mjs", ".cjs", ".ts", ".tsx", ".mts":
		p.code(text, cLike, at)
	case ".py":
		p.code(text, python, at)
	case ".yaml", ".yml":
		roots, err = p.yamlOrTemplate(text, at)
	case ".json", ".jsonc":
		if plain := withoutComments(text); json.Valid([]byte(plain)) {
			roots = jsonTree(plain)
		} else if roots, err = p.yamlOrTemplate(text, at); err != nil {
			err = jsonError(plain)
		}
	case ".toml":
		roots, err = tomlTree(text)
	case ".xml":
		roots, err = xmlTree(text)
	case ".tf", ".tfvars", ".hcl", ".nomad":
		roots, err = hclTree(text)
	default:
		roots, err = p.guess(name, text, at)
	}
	for _, root := range roots {
		p.node(root, at)
	}
	return err
}

var (
	looksLikeXML    = pattern(`^\s*<[?!A-Za-z]`)
	looksLikeHCL    = pattern(`(?m)^(?:(?:resource|module|variable|job) ".*|locals )\{`)
	looksLikePython = pattern(`(?m)^(?:from [\w.]+ import |import [\w.]+$|def \w+\()`)
	looksLikeCode   = pattern(`(?m)^(?:package [\w.]+;?$|import .*["';(]$|(?:public |export )?(?:class|func|function) .*\{|(?:const|var|let) .*=)`)
)

// guess reads text whose name does not tell its format, such as that of a pipe.
func (p *parser) guess(name, text string, at place) ([]*yaml.Node, error) {
	if json.Valid([]byte(text)) {
		return jsonTree(text), nil
	}
	if looksLikeXML().MatchString(text) {
		return xmlTree(text)
	}
	if extension(name) != ".conf" {
		if roots, err := yamlTrees(text); err == nil && slices.ContainsFunc(roots, isYAML) {
			return roots, nil
		}
	}
	switch {
	case looksLikeHCL().MatchString(text):
		return hclTree(text)
	case looksLikePython().MatchString(text):
		p.code(text, python, at)
	case looksLikeCode().MatchString(text):
		p.code(text, cLike, at)
	default:
		p.lines(text, at)
	}
	return nil, nil
}

// isYAML tells a document from other text that happens to parse, such as "a=b: c".
func isYAML(root *yaml.Node) bool {
	for i := 0; root.Kind == yaml.MappingNode && i < len(root.Content); i += 2 {
		if key := root.Content[i]; key.Style == 0 && strings.ContainsAny(key.Value, "={(") {
			return false
		}
	}
	return isCollection(root)
}
