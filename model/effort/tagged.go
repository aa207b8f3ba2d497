//go:build ci || exhaustive || race

package effort

const tagged = true
