package prose

import (
	"slices"
	"strconv"
)

// Abbreviate is [Truncate] for one of several names that must stay distinct. If two begin
// alike, as "billing-worker-1" and "billing-worker-2" do, it keeps their ends. If they also end
// alike, it numbers them by their place in all.
func Abbreviate(name string, all []string, width int) string {
	if Columns(name) <= width {
		return name
	}

	for _, shorten := range []func(string, int) string{Truncate, keepEnd} {
		short := shorten(name, width)
		collides := func(other string) bool { return other != name && shorten(other, width) == short }
		if !slices.ContainsFunc(all, collides) {
			return short
		}
	}

	number := "#" + strconv.Itoa(slices.Index(all, name)+1)
	kept := max(width-len(number), 0)
	return string([]rune(name)[:kept]) + number
}

// keepEnd shortens a name to a width of at least 3 by cutting off its start.
func keepEnd(name string, width int) string {
	letters := []rune(name)
	if len(letters) <= width {
		return name
	}
	return ".." + string(letters[len(letters)-(width-2):])
}
