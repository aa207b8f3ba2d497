// These tests compare the library with earlier releases, with independent models and with known
// results. They need the checker, which imports specs. In that package they would make Go compile
// the checker a second time.
package regression_test
