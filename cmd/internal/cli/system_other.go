//go:build !linux

package cli

func saveAddressSpace(string) {}
