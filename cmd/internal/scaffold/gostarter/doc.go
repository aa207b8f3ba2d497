// Package gostarter is the model and the test that "lockcheck init --model FILE.go" copies.
// They form a package so that they are compiled and run like any other.
package gostarter
