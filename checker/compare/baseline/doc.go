// Package baseline stores the results of a table or a suite, and holds later results to them, for the
// command line and for Go tests alike. It adds that comparison to [report.Judge], and runs no search.
//
// It supports lockcheck's own packages and is no part of the API: any release may change it.
package baseline
