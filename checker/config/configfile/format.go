package configfile

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// extension returns the one that names the format: .yml for app.yml.j2.
func extension(name string) string {
	name = strings.ToLower(name)
	for _, suffix := range []string{".txt", ".j2", ".gotmpl", ".tmpl", ".tpl", ".template", ".erb", ".example", ".sample", ".dist"} {
		name = strings.TrimSuffix(name, suffix)
	}
	return filepath.Ext(name)
}

// IsConfiguration reports whether a file's name is that of a configuration file, a script or a template.
func IsConfiguration(name string) bool {
	ext, base := extension(name), strings.ToLower(filepath.Base(name))
	_, hasLines := lineFormats[ext]
	return hasLines || slices.Contains(strings.Fields(".yaml .yml .json .jsonc .toml .xml .tf .tfvars .hcl .nomad .conf .mk .service"), ext) ||
		strings.HasSuffix(base, ".tpl") || strings.HasPrefix(base, ".env") || strings.HasPrefix(base, "dockerfile") ||
		slices.Contains(strings.Fields("containerfile justfile makefile procfile"), base)
}

// IsSource reports whether a file's name is that of source code.
func IsSource(name string) bool { return languageOf(extension(name), "") != nil }

// lineFormats holds the formats that [parser.lines] reads, each with a pattern for the
// comments that only it has. The pattern's first group is not part of the comment.
var lineFormats = map[string]struct {
	comments func() *regexp.Regexp
	script   bool
}{
	".properties": {}, ".env": {},
	".cfg": {comments: iniComment}, ".cnf": {comments: iniComment}, ".ini": {comments: iniComment},
	".sh": {script: true}, ".bash": {script: true},
	".sql": {pattern(`('[^'\n]*')|--.*|/\*[^!](?s:.*?)(?:\*/|\z)`), true}, // MySQL executes /*! ... */
	".bat": {batchComment, true}, ".cmd": {batchComment, true},
	".ps1": {pattern(`<#(?s:.*?)(?:#>|\z)`), true},
}

var (
	iniComment   = pattern(`("[^"\n]*")|[ \t];.*`)
	batchComment = pattern(`(?im)(?:^|&)[ \t@]*(?:rem\b|::).*`)
	goComment    = pattern(`\{\{-? ?/\*(?s:.*?)(?:\*/ ?-?\}\}|\z)`)
	// templateComments holds the comments of a template, by its extension.
	templateComments = map[string]func() *regexp.Regexp{
		".j2": pattern(`(\$\{#)|\{#(?s:.*?)(?:#\}|\z)`), ".erb": pattern(`<%#(?s:.*?)(?:%>|\z)`), ".gotmpl": goComment, ".tmpl": goComment, ".tpl": goComment,
	}
)

// withoutMatches blanks the matches of a pattern, except those of its first group.
func withoutMatches(text string, re *regexp.Regexp) string {
	return re.ReplaceAllStringFunc(text, func(match string) string {
		if groups := re.FindStringSubmatch(match); len(groups) > 1 && groups[1] != "" {
			return match
		}
		return lineEnds(match)
	})
}

func (p *parser) document(name, text string, at place) error {
	if comments := templateComments[strings.ToLower(filepath.Ext(name))]; comments != nil {
		text = withoutMatches(text, comments())
	}
	ext := extension(name)
	if isWholeFile := at.key == nil; isWholeFile && (ext == ".cnf" || ext == ".conf") {
		p.noteIncludes(text, at)
	}
	if format, ok := lineFormats[ext]; ok {
		if format.comments != nil {
			text = withoutMatches(text, format.comments())
		}
		p.Script = p.Script || format.script && at.key == nil
		p.lines(text, at)
		return nil
	}
	if l := languageOf(ext, text); l != nil {
		return p.code(text, l, at)
	}
	var roots []*yaml.Node
	var err error
	switch ext {
	case ".yaml", ".yml":
		roots, err = p.yamlOrTemplate(text)
	case ".json", ".jsonc":
		if plain := withoutComments(text); json.Valid([]byte(plain)) {
			roots = jsonTree(plain)
		} else if roots, err = p.yamlOrTemplate(text); err != nil {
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
	if at.depth == 0 && roots != nil {
		p.Nested = slices.Contains([]string{"", ".yaml", ".yml", ".json", ".jsonc"}, ext)
	}
	for _, root := range roots {
		if at.depth == 0 {
			p.noteEntries(name, root)
		}
		if isCollection(root) || root.Value != "" {
			at.xml = root.Tag == xmlTag
			p.node(root, p.begin(at, root))
		}
	}
	return err
}

var (
	looksLikeXML = pattern(`^\s*<[?!A-Za-z]`)
	looksLikeHCL = pattern(`(?m)^(?:(?:resource|module|variable|job) ".*|locals )\{`)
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
	if looksLikeHCL().MatchString(text) {
		return hclTree(text)
	}
	at.cut = at.cut || at.key != nil && name == "" // a string without a format may hold anything
	if l := guessLanguage(text); l != nil && (l.isSupported() || extension(name) != ".conf") {
		return nil, p.code(text, l, at)
	}
	p.Script = p.Script || at.key == nil && strings.HasPrefix(text, "#!")
	p.lines(text, at)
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
