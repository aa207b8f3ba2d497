//go:build ci && exhaustive

package main

func init() { exhaustive = true }
