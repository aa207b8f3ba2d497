package configfile

import (
	"errors"
	"regexp"
	"strings"
)

// A language is the syntax that tells code from comments and strings.
type language struct {
	name string
	// comment matches a comment at the start of a text. Those in /* */ are not part of it.
	comment        func() *regexp.Regexp
	blocks, nested bool    // it has /* */, and they nest
	quotes         []quote // the longest first
	regexps        bool    // it has /.../, which may hold a quote or /*
	heredoc        func() *regexp.Regexp
	tuples         bool // it has a, b = 1, 2
}

func (l *language) isSupported() bool { return l.comment != nil }

// mayBe reports whether code may be in Java or JavaScript, which look alike without an extension.
func (l *language) mayBe(other *language) bool { return l == other || l == anyC }

// hasSplat reports whether **options passes a dictionary as named arguments.
func (l *language) hasSplat() bool { return l == python || l == ruby }

// refersToMethod reports whether the name after an operator can be a method, although no call follows.
func (l *language) refersToMethod(operator token) bool {
	dotMeansField := l == java || l == kotlin || l == php
	return operator.is("::") || operator.is(".") && !dotMeansField
}

// A quote is one kind of string.
type quote struct {
	open, close string
	multiline   bool
	raw         bool   // a backslash is an ordinary character
	embeds      string // opens code, which ends at the matching brace
}

var (
	double, single = quote{open: `"`, close: `"`}, quote{open: `'`, close: `'`}
	tripleDouble   = quote{open: `"""`, close: `"""`, multiline: true}
	tripleSingle   = quote{open: `'''`, close: `'''`, multiline: true}
	tripleRaw      = quote{open: `"""`, close: `"""`, multiline: true, raw: true}
	longSingle     = quote{open: `'`, close: `'`, multiline: true}
	interpolated   = quote{open: `"`, close: `"`, embeds: "${"}
	slashes        = pattern(`^(?://|#!).*`)

	golang = &language{name: "Go", comment: slashes, blocks: true, tuples: true, quotes: []quote{
		double, single, {open: "`", close: "`", multiline: true, raw: true},
	}}
	java   = &language{name: "Java", comment: slashes, blocks: true, quotes: []quote{tripleDouble, double, single}}
	kotlin = &language{name: "Kotlin", comment: slashes, blocks: true, nested: true, quotes: []quote{
		tripleRaw, interpolated, single, {open: "`", close: "`"},
	}}
	scala  = &language{name: "Scala", comment: slashes, blocks: true, nested: true, quotes: kotlin.quotes}
	groovy = &language{name: "Groovy", comment: slashes, blocks: true, regexps: true, quotes: []quote{
		tripleDouble, tripleSingle, interpolated, single,
	}}
	csharp = &language{name: "C#", comment: pattern(`^(?://|#).*`), blocks: true, quotes: []quote{
		tripleRaw, {open: `@$"`, close: `"`, multiline: true, raw: true}, {open: `@"`, close: `"`, multiline: true, raw: true},
		{open: `$"`, close: `"`, embeds: "{"}, double, single,
	}}
	javascript = &language{name: "JavaScript", comment: slashes, blocks: true, regexps: true, quotes: []quote{
		double, single, {open: "`", close: "`", multiline: true, embeds: "${"},
	}}
	python = &language{name: "Python", comment: pattern(`^(?:#.*|\\\n)`), tuples: true, quotes: []quote{
		tripleDouble, tripleSingle, double, single,
	}}
	// In PHP, #[ opens an attribute, and the text after ?> is output.
	php = &language{
		name: "PHP", comment: pattern(`^(?://.*|#(?:[^[\n].*|\n|\z)|\?>(?s:.*?)(?:<\?|\z))`), blocks: true,
		quotes:  []quote{{open: `"`, close: `"`, multiline: true, embeds: "{$"}, longSingle},
		heredoc: pattern(`^<<<[ \t]*["']?(\w+)["']?`),
	}
	ruby = &language{
		name: "Ruby", regexps: true, tuples: true,
		comment: pattern(`^(?:#.*|\n=begin\b(?s:.*?)(?:\n=end\b.*|\z)|\n__END__(?:\n(?s:.*)|\z))`),
		quotes:  []quote{{open: `"`, close: `"`, multiline: true, embeds: "#{"}, longSingle, {open: "`", close: "`", multiline: true}},
		heredoc: pattern(`^<<(?:[-~]["']?(\w+)["']?|["']?([A-Z_]+)["']?)`),
	}
	// foreign reads any other language. Since it cannot tell them apart, it skips the comments of all.
	foreign = &language{name: "code", blocks: true, nested: true, quotes: []quote{tripleDouble, double}, comment: pattern(
		`^(?:--\[=*\[(?s:.*?)(?:\]=*\]|\z)|\{-(?s:.*?)(?:-\}|\z)|\(\*\s(?s:.*?)(?:\*\)|\z)|#if 0(?s:.*?)(?:#endif|\z)|` +
			`\n=\w(?s:.*?)(?:\n=cut|\z)|(?://|#|--|%[ %]|;;|\n[ \t]*[;']).*)`)}
	// anyC reads code of the C family that has no extension and no sign of its language.
	anyC = &language{name: "code", comment: pattern(`^(?://|#[ !]).*`), blocks: true, regexps: true, quotes: []quote{
		tripleDouble, double, single, {open: "`", close: "`", multiline: true, raw: true},
	}}
)

var languages = map[string]*language{
	".go": golang, ".java": java, ".kt": kotlin, ".kts": kotlin, ".scala": scala, ".groovy": groovy, ".gradle": groovy,
	".cs": csharp, ".php": php, ".py": python, ".rb": ruby, ".rake": ruby,
	".js": javascript, ".jsx": javascript, ".mjs": javascript, ".cjs": javascript,
	".ts": javascript, ".tsx": javascript, ".mts": javascript, ".cts": javascript,
}

// unsupported names the languages that are read as [foreign].
var unsupported = map[string]string{
	".c": "C", ".h": "C", ".cc": "C++", ".cpp": "C++", ".cxx": "C++", ".hh": "C++", ".hpp": "C++", ".m": "Objective-C", ".mm": "Objective-C",
	".clj": "Clojure", ".cljc": "Clojure", ".cljs": "Clojure", ".edn": "Clojure", ".coffee": "CoffeeScript", ".cr": "Crystal", ".cue": "CUE",
	".dart": "Dart", ".dhall": "Dhall", ".erl": "Erlang", ".hrl": "Erlang", ".ex": "Elixir", ".exs": "Elixir", ".fs": "F#", ".fsx": "F#",
	".hs": "Haskell", ".jl": "Julia", ".jsonnet": "Jsonnet", ".libsonnet": "Jsonnet", ".lisp": "Lisp", ".lua": "Lua", ".ml": "OCaml",
	".nim": "Nim", ".nix": "Nix", ".pas": "Pascal", ".pl": "Perl", ".pm": "Perl", ".r": "R", ".rs": "Rust", ".svelte": "Svelte",
	".swift": "Swift", ".tcl": "Tcl", ".vb": "Visual Basic", ".vue": "Vue", ".zig": "Zig",
}

var errLanguage = errors.New("the language of an embedded document is not supported")

// languageOf returns the language that an extension or an opening tag names, or nil. One
// that is not supported has only its name.
func languageOf(extension, text string) *language {
	if name := unsupported[extension]; name != "" {
		return &language{name: name}
	}
	if languages[extension] == nil && strings.HasPrefix(strings.TrimSpace(text), "<?php") {
		return php
	}
	return languages[extension]
}

// signs holds lines that show the language of a text, the surest first.
var signs = []struct {
	line     func() *regexp.Regexp
	language *language
}{
	{pattern(`\A#!.*\bphp`), php},
	{pattern(`\A#!.*\bperl`), &language{name: "Perl"}},
	{pattern(`\A#!.*\blua`), &language{name: "Lua"}},
	{pattern(`(?m)^(?:use \w+::.*;$|(?:pub )?(?:async )?fn \w+[(<])`), &language{name: "Rust"}},
	{pattern(`(?m)^#include <`), &language{name: "C"}},
	{pattern(`(?m)^defmodule [\w.]+ do$`), &language{name: "Elixir"}},
	{pattern(`(?m)\A#!.*\bruby|^(?:=begin\b|require(?:_relative)? ['"]|class \w+ < [\w:]+$|module [A-Z]\w*$)`), ruby},
	{pattern(`(?m)^(?:fun \w+\(|(?:const )?val \w+)`), kotlin},
	{pattern(`(?m)^func [\w(].*\{`), golang},
	{pattern(`(?m)^using System\b.*;$`), csharp},
	{pattern(`(?m)\A#!.*\bpython|^(?:from [\w.]+ import |import [\w.]+$|def \w+\()`), python},
	{pattern(`(?m)^(?:package [\w.]+;?$|import .*["';(]$|(?:public |export )?(?:class|func|function) .*\{|(?:export )?(?:const|var|let) .*=)`), anyC},
}

func guessLanguage(text string) *language {
	for _, sign := range signs {
		if sign.line().MatchString(text) {
			return sign.language
		}
	}
	return nil
}
