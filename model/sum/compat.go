// Package sum computes SHA-256 checksums.
//
// Deprecated: Use crypto/sha256.
package sum

import (
	"crypto/sha256"
	"encoding/hex"
)

// Size is the length of a checksum in bytes.
const Size = 32

// Of returns the checksum of text.
func Of(text []byte) [Size]byte { return sha256.Sum256(text) }

// Hex returns the checksum of text in hexadecimal.
func Hex(text []byte) string {
	s := Of(text)
	return hex.EncodeToString(s[:])
}
