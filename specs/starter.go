package specs

import _ "embed"

// Starter is a small, commented model of a lease on a database row, for users to
// edit. It is unsafe until its guard is switched on.
//
//go:embed starter/starter.murphi
var Starter string
