package configfile

import (
	"cmp"
	"slices"
	"strings"
)

// imports holds the names that a file takes from other modules.
type imports struct {
	paths   map[string]string // by the name in this file, as in "redis.lock.Lock"
	aliases map[string]string // see original
	tokens  map[int]bool      // those in the statements, which bind no variable
}

// original returns the name that a class, function or package has in its own module. That differs
// from its name in this file if the import gives it an alias.
func (im imports) original(name string) string { return cmp.Or(im.aliases[name], name) }

// findImports reads the import statements of Python, JavaScript, Go and PHP. The classes of the JVM
// have names that are clear without them, unless they get an alias.
func (c *source) findImports() imports {
	found := imports{map[string]string{}, map[string]string{}, map[int]bool{}}
	for i := 0; i < len(c.tokens); i++ {
		t, start, end := c.tokens[i], i, i
		switch {
		case !t.isName() || c.at(i-1).is("."):
		case c.language == python && t.is("from", "import"):
			end = c.pythonImport(i, found.paths)
		case c.language == golang && t.is("import"):
			end = c.goImport(i, found.paths)
		case c.language == php && t.is("use") && c.parents[i] < 0:
			end = c.phpImport(i, found.paths)
		case (c.language == kotlin || c.language == groovy) && t.is("import"):
			end = c.jvmAlias(i, found.paths)
		case c.language.mayBe(javascript) && t.is("import"):
			end = c.javascriptImport(i, found.paths)
		case c.language.mayBe(javascript) && t.is("require"):
			start, end = c.javascriptRequire(i, found.paths)
		}
		for j := start; j < end; j++ {
			found.tokens[j] = true
		}
		i = max(i, end-1)
	}

	for name, path := range found.paths {
		path = goVersion().ReplaceAllString(path, "")
		if original := path[strings.LastIndexAny(path, "./")+1:]; original != name {
			found.aliases[name] = original
		}
	}
	return found
}

// jvmAlias reads "import a.B as C".
func (c *source) jvmAlias(i int, paths map[string]string) (end int) {
	path, end := c.dotted(i+1, ".")
	if !c.at(end).is("as") {
		return end
	}
	paths[c.at(end+1).text] = path
	return end + 2
}

// dotted returns the names from i on that a separator joins, with dots between them, and the index after them.
func (c *source) dotted(i int, separator string) (path string, end int) {
	var names []string
	for c.at(i).is(separator) { // a relative or an absolute path
		names = append(names, "")
		i++
	}
	for c.at(i).isName() && !c.at(i).is("import") {
		names = append(names, c.at(i).text)
		i++
		if !c.at(i).is(separator) {
			break
		}
		i++
	}
	return strings.Join(names, "."), i
}

// pythonImport reads "import a.b as c, d" or "from a import (b as c, d)".
func (c *source) pythonImport(i int, paths map[string]string) (end int) {
	module := ""
	if c.at(i).is("from") {
		module, i = c.dotted(i+1, ".")
		module += "."
	}
	if !c.at(i).is("import") {
		return i
	}
	if c.at(i + 1).is("(") {
		i++
	}
	for more := true; more && c.at(i+1).isName(); more = c.at(i).is(",") {
		var path string
		path, i = c.dotted(i+1, ".")
		name, _, _ := strings.Cut(path, ".")
		if c.at(i).is("as") {
			paths[c.at(i+1).text] = module + path
			i += 2
		} else {
			paths[name] = module + name
		}
	}
	return i
}

var goVersion = pattern(`[/.]v\d+$`)

// goImport reads one import or a list. It takes a package's name from its path, as goimports does.
func (c *source) goImport(i int, paths map[string]string) (end int) {
	end = i + 2
	if c.at(i + 1).is("(") {
		end = c.closers[i+1]
	} else if c.at(i + 1).isName() {
		end++
	}
	for j := i + 1; j < end; j++ {
		t := c.at(j)
		if !t.isString() {
			continue
		}
		path := goVersion().ReplaceAllString(t.content, "")
		name := strings.TrimPrefix(path[strings.LastIndexByte(path, '/')+1:], "go-")
		if hasAlias := j > i+1 && c.at(j-1).isName(); hasAlias {
			name = c.at(j - 1).text
		}
		paths[name] = t.content
	}
	return end
}

// phpImport reads "use A\B as C" and "use A\{B, C}".
func (c *source) phpImport(i int, paths map[string]string) (end int) {
	bind := func(prefix string, start int) int {
		path, end := c.dotted(start, `\`)
		name := path[strings.LastIndexByte(path, '.')+1:]
		if c.at(end).is("as") {
			name = c.at(end + 1).text
		}
		paths[name] = strings.TrimPrefix(prefix+path, ".")
		return end
	}
	prefix, end := c.dotted(i+1, `\`)
	if !c.at(end).is("{") {
		return bind("", i+1)
	}
	for _, item := range c.items(end) {
		bind(prefix+".", item.start)
	}
	return c.closers[end]
}

// javascriptImport reads `import A, {b as c} from "module"`.
func (c *source) javascriptImport(i int, paths map[string]string) (end int) {
	end = i + 1
	for end < i+maxCollection && (c.at(end).isName() || c.at(end).is("{", "}", ",", "*")) && !c.at(end).is("import") {
		end++
	}
	if !c.at(end-1).is("from") || !c.at(end).isString() {
		return i
	}
	c.bindToModule(span{i + 1, end - 1}, c.at(end).content, paths)
	return end
}

// javascriptRequire reads `A = require("module")` and `{b} = require("module")`, where i is the call.
func (c *source) javascriptRequire(i int, paths map[string]string) (start, end int) {
	isAssigned := c.at(i-1).is("=") && c.at(i+1).is("(") && c.at(i+2).isString()
	if !isAssigned {
		return i, i
	}
	start = i - 2
	if c.at(start).is("}") {
		start = max(c.parents[start], i-maxCollection, 0)
	}
	c.bindToModule(span{start, i - 1}, c.at(i+2).content, paths)
	return start, i + 1
}

func (c *source) bindToModule(names span, module string, paths map[string]string) {
	for i := names.start; i < names.end; i++ {
		t := c.at(i)
		isRenamed := c.at(i+1).is("as", ":")
		if t.isName() && !isRenamed && !slices.Contains([]string{"as", "type"}, t.text) {
			paths[t.text] = module + "." + t.text
		}
	}
}
