package describe

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/report/phrase"
)

// appendNew appends each of texts that the list does not contain yet.
func appendNew[T comparable](list []T, texts ...T) []T {
	for _, text := range texts {
		if !slices.Contains(list, text) {
			list = append(list, text)
		}
	}
	return list
}

// every reports whether all items satisfy a condition.
func every[T any](items []T, satisfies func(T) bool) bool {
	return !slices.ContainsFunc(items, func(item T) bool { return !satisfies(item) })
}

// filter returns a new slice of the items that satisfy a condition, or nil if none does.
func filter[T any](items []T, satisfies func(T) bool) (kept []T) {
	for _, item := range items {
		if satisfies(item) {
			kept = append(kept, item)
		}
	}
	return kept
}

// someNames lists the first few names, and counts the rest.
func someNames(names []string) string {
	const few = 4
	if len(names) > few+1 { // "1 more" would be no shorter than the name
		names = append(names[:few:few], fmt.Sprint(len(names)-few, " more"))
	}
	return phrase.And(names)
}

// series joins items with commas, and the last one with its own separator.
func series(items []string, last string) string {
	if n := len(items) - 1; n > 0 {
		return strings.Join(items[:n], ", ") + last + items[n]
	}
	return strings.Join(items, "")
}

// groupBy collects the items that have the same key. Groups are in the order of their first items.
func groupBy[T any, K comparable](items []T, key func(T) K) (groups [][]T) {
	for _, item := range items {
		i := slices.IndexFunc(groups, func(group []T) bool { return key(group[0]) == key(item) })
		if i < 0 {
			groups = append(groups, []T{item})
		} else {
			groups[i] = append(groups[i], item)
		}
	}
	return groups
}

// joined joins the sentences that are not empty with spaces.
func joined(sentences ...string) string { return strings.Join(nonEmpty(sentences...), " ") }

// commaList joins items with commas, without a conjunction.
func commaList(items []string) string { return strings.Join(items, ", ") }

// clauseList joins the clauses that are not empty with semicolons.
func clauseList(clauses ...string) string { return strings.Join(nonEmpty(clauses...), "; ") }
