// Package specs is the embedded protocol library.
//
//	NAME.murphi           a spec: what the protocol does
//	part/                 pieces that specs include
//	proof/                replacements for the declarations that proofs do not support
//	catalog/NN-NAME.yaml  its named protocols and products (see [Entry]), in the order of NN
//	expected/NAME.yaml    the results that tests expect (see [Expect])
//	options.yaml          the products' own option names (see [Option])
//	calls.yaml            the calls that acquire their locks (see [Call])
//	uncovered.yaml        the names in a program that their models do not cover (see [Uncovered])
//
// A product takes no Go, and a protocol only the words for a new property.
// docs/internals/contributing.md has the steps.
//
// # Writing a spec
//
// A spec starts with a comment that gives the protocol as labelled pseudo-code.
// An indented line with a parameter value, two spaces and a description explains
// that value. `lockcheck show` prints both. Then come the parameters, the state,
// the protocol's rules, the faults and the properties.
//
// A rule is one thing that the real system does atomically. The classic errors
// are a read and a write in one rule, and a service that tells a client when its
// lease expires. Properties use the history's grant numbers, never the
// protocol's own tokens.
//
// Reset a variable as soon as no rule can depend on its value. The checker does not
// find such dead variables, and one flag can double the states.
//
// # Expected results
//
// Each protocol has a row for its default faults, for none, and for each fault
// kind alone. Write the verdict and the violated properties first, one row per
// line. Then
//
//	go test ./cmd/internal/librarycheck -run 'TestCatalogue$/^NAME' -update
//
// fills in the counts and the covers that were not reached. Read the diff: a cover
// that is missed for no reason is a hole in the model.
package specs
