package options

import "slices"

// appendNew appends the items that the list does not have yet.
func appendNew[T comparable](list []T, items ...T) []T {
	for _, item := range items {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}

// filter returns the items that meet a condition, or nil.
func filter[T any](items []T, meets func(T) bool) (kept []T) {
	for _, item := range items {
		if meets(item) {
			kept = append(kept, item)
		}
	}
	return kept
}

// groupBy returns the items with each key, in the order of their first.
func groupBy[T any, K comparable](items []T, keyOf func(T) K) (groups [][]T) {
	index := map[K]int{}
	for _, item := range items {
		key := keyOf(item)
		if _, isKnown := index[key]; !isKnown {
			index[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[index[key]] = append(groups[index[key]], item)
	}
	return groups
}

// mapped returns the result of a function for each item.
func mapped[T, R any](items []T, f func(T) R) (results []R) {
	for _, item := range items {
		results = append(results, f(item))
	}
	return results
}

// flatMapped returns the results of a function for all items, in one list.
func flatMapped[T, R any](items []T, f func(T) []R) []R { return slices.Concat(mapped(items, f)...) }

// firsts returns the first item with each key.
func firsts[T any, K comparable](items []T, keyOf func(T) K) []T {
	return mapped(groupBy(items, keyOf), func(group []T) T { return group[0] })
}

// atMost returns the first n items.
func atMost[T any](n int, items []T) []T { return items[:min(n, len(items))] }

// setOf returns the keys of some items.
func setOf[T any, K comparable](items []T, keyOf func(T) K) map[K]bool {
	keys := map[K]bool{}
	for _, item := range items {
		keys[keyOf(item)] = true
	}
	return keys
}
