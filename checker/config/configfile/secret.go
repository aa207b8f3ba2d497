package configfile

import (
	"crypto/sha256"
	"fmt"
	"strings"
)

// No name shows where a password is, or where it ends: in "PASSWORD=aa;lock_ttl=30s" the key may be part
// of it. So nothing here recognizes one. A key that was cut out of a value is marked instead, see
// [Key.IsCut], and every other name loses what follows an equals sign or precedes a host.

var scheme = pattern(`^[a-z][a-z0-9+:]*://`)

// withoutAddress returns a name with *** in place of all before an address's last parameter, or else before
// its host. Even the path may be a secret.
func withoutAddress(name string) string {
	end := strings.LastIndexAny(name, "?&@")
	if end <= 0 || !strings.ContainsAny(name[:end], ":=/@") {
		return name
	}
	return scheme().FindString(name[:end]) + "***" + name[end:]
}

// withoutSecrets is [withoutAddress] for a name that is printed as a whole, such as that of a resource.
func withoutSecrets(name string) string {
	before, _, hasValue := strings.Cut(withoutAddress(name), "=")
	if hasValue {
		return before + "=***"
	}
	return before
}

var (
	// quoted also matches a string that does not end.
	quoted   = pattern(`(?s)"(?:\\.|[^"\\])*"?|'(?:\\.|[^'\\])*'?|` + "`[^`]*`?")
	duration = pattern(`^(?:PT)?\d{1,9}(?:\.\d{1,9})?(?i:[mnu]?s|min|[mhd])?$`)
)

// LooksLikeDuration reports whether a text is a number, with or without a unit of time.
func LooksLikeDuration(text string) bool { return duration().MatchString(text) }

// WithoutStrings returns code or a template's action with *** in place of each string that is no duration.
func WithoutStrings(text string) string {
	return quoted().ReplaceAllStringFunc(text, func(literal string) string {
		if LooksLikeDuration(strings.Trim(literal, "\"'`")) {
			return literal
		}
		return "***"
	})
}

// Digest stands for a long text, and changes when that does. A guess can be tested against it, so the
// text must hold no secret.
func Digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return fmt.Sprintf("sha256:%x", sum[:4])
}
