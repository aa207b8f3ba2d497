//go:build libraries

package main

// The generated Consul client in the tests imports this. go mod tidy does not see
// that code, but it reads this file, which is never compiled.
import _ "github.com/hashicorp/consul/api"
