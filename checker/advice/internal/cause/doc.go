// Package cause explains a result by checking related requests: which faults a violation needs, at which
// size it occurs, and which run illustrates a SAFE.
package cause
