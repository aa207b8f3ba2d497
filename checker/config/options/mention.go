package options

import (
	"bytes"
	"slices"
)

// mentionsAny reports whether a text may have one of some keys, in any case style or slightly
// misspelled. It is far cheaper than parsing. The words of a key may be apart, because they can
// be nested keys, but "release" does not count as "lease".
func mentionsAny(text []byte, keys []string) bool {
	lower := bytes.Clone(text) // bytes.ToLower could change the offsets
	for i, c := range lower {
		if isUpper(c) {
			lower[i] += 'a' - 'A'
		}
	}
	return slices.ContainsFunc(keys, func(key string) bool { return mentionsKey(text, lower, key) })
}

func mentionsKey(text, lower []byte, key string) bool {
	words := splitWords(key)
	if words == nil {
		return bytes.Contains(text, []byte(key))
	}
	hasAll := !slices.ContainsFunc(words, func(word string) bool { return !bytes.Contains(lower, []byte(word)) })
	for start := 0; ; start++ {
		n := bytes.Index(lower[start:], []byte(words[0]))
		if n < 0 {
			return false
		}
		if start += n; !isWordBoundary(text, start) {
			continue
		}
		if hasAll && (len(words) > 1 || isWordBoundary(text, start+len(words[0]))) {
			return true
		}
		written := text[start:min(len(text), start+2*len(key))]
		if end := bytes.IndexAny(written, " \t\n:=\"'>"); end > 0 && misspells(splitWords(string(written[:end])), key) {
			return true
		}
	}
}

// isWordBoundary reports whether a word can begin or end before text[i].
func isWordBoundary(text []byte, i int) bool {
	switch {
	case i == 0 || i == len(text) || !isLetter(text[i-1]) || !isLetter(text[i]):
		return true
	case i > 1 && (text[i-2] == '\\' || text[i-2] == '-'): // after \n in a string, or Java's -D
		return true
	}
	return isUpper(text[i]) && (!isUpper(text[i-1]) || i+1 < len(text) && isLower(text[i+1]))
}

func isUpper(c byte) bool  { return 'A' <= c && c <= 'Z' }
func isLower(c byte) bool  { return 'a' <= c && c <= 'z' }
func isLetter(c byte) bool { return isUpper(c) || isLower(c) }
