package configfile

import (
	"crypto/sha256"
	"fmt"
	"strings"
)

// An address can be a name: in mysql://app:password@db?wait_timeout=300, everything before the equals
// sign is the key. So the parser passes every name through withoutCredentials before it stores it,
// and no later code can print a password.

var (
	scheme             = pattern(`^[a-z][a-z0-9+:]*://`)
	credentialProperty = pattern(`(?i)((?:pass|pwd|secret|token|key)\w*\s*=)[^;&\]]*`)
)

// withoutCredentials returns a name with *** in place of what may be a password or a token.
func withoutCredentials(name string) string {
	if end := addressEnd(name); end > 0 {
		name = scheme().FindString(name[:end]) + "***" + name[end:]
	}
	if !strings.Contains(name, "=") {
		return name
	}
	return credentialProperty().ReplaceAllString(name, "$1***")
}

// withoutEarlierValue returns the key of an argument with *** in place of the end of the value before it.
// Spaces, as in "Password = secret;timeout=5", leave that value in one word with the key.
func withoutEarlierValue(key string) string {
	end := strings.LastIndexAny(key, ";,&?|")
	if end <= 0 || addressEnd(key) >= end {
		return key
	}
	return "***" + key[end:]
}

// addressEnd returns the index of an address's last parameter, or else of its host. Anything before
// that may be a secret, even the path. It returns 0 for a name that is no address.
func addressEnd(name string) int {
	end := strings.LastIndexAny(name, "?&@")
	if end > 0 && strings.ContainsAny(name[:end], ":=/@") {
		return end
	}
	return 0
}

// pinnedName is like withoutCredentials, but tells two addresses apart, as a pin must.
func pinnedName(name string) string {
	if end := addressEnd(name); end > 0 {
		return Digest(name[max(0, min(end, len(name)-maxKeyLength)):end]) + withoutCredentials(name[end:])
	}
	return ""
}

// Digest stands for a text that may be a secret, and changes when that does.
func Digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return fmt.Sprintf("sha256:%x", sum[:4])
}
