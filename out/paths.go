package out

import "strings"

// bareOf removes the indices: "at[c1].phase" becomes "at.phase".
func bareOf(path string) string {
	var b strings.Builder
	depth := 0
	for _, r := range path {
		switch {
		case r == '[':
			depth++
		case r == ']':
			depth--
		case depth == 0:
			b.WriteRune(r)
		}
	}
	return b.String()
}

// indicesOf returns the indices of a path in order: "a[c1].b[r2]" has c1, r2.
func indicesOf(path string) []string {
	var out []string
	for {
		i := strings.IndexByte(path, '[')
		if i < 0 {
			return out
		}
		j := strings.IndexByte(path[i:], ']')
		if j < 0 {
			return out
		}
		out = append(out, path[i+1:i+j])
		path = path[i+j+1:]
	}
}
