package explore

import (
	"regexp"
	"slices"
	"strings"
)

// A signed address has its credentials in its query, under any name. So a trace shows only the values
// that are known to be harmless.

var (
	// query also finds an address that a response repeats.
	query     = regexp.MustCompile(`(/[^\s?"]*\?)([^\s"<]+)`)
	parameter = regexp.MustCompile(`[^&;]+`)

	plainName      = regexp.MustCompile(`^[\w.\[\]$-]+$`)
	plainValue     = regexp.MustCompile(`^[\w.,:/%=-]*$`)
	numberOrSwitch = regexp.MustCompile(`^(?i:-?\d{1,19}(ms|s|m|h)?|true|false)$`)
	credentialName = regexp.MustCompile(`(?i)pass|pwd|secret|token|sig|auth|key|cred|code|pin|otp`)
)

// lockParameters say what a request does to a lock in Consul, etcd 2, Kubernetes or an object store.
var lockParameters = strings.Fields(`acquire release cas consistent stale recurse keys raw dc
	prevExist prevValue quorum recursive fieldSelector comp restype uploadType alt versionId x-id`)

// maskQueries replaces what may be a secret in the query of each address in a text.
func (w *wording) maskQueries(text string) string {
	return query.ReplaceAllStringFunc(text, func(address string) string {
		path, parameters, _ := strings.Cut(address, "?")
		return path + "?" + parameter.ReplaceAllStringFunc(parameters, w.maskParameter)
	})
}

func (w *wording) maskParameter(text string) string {
	name, value, _ := strings.Cut(text, "=")
	isKnown := slices.Contains(lockParameters, name)
	// A value without a name may be a token, and one in base64 may end in equals signs.
	if !isKnown && (strings.Trim(value, "=") == "" || !plainName.MatchString(name)) {
		return secretMark
	}

	namesLock := strings.Contains(w.hide.Replace(value), lockMark)
	getsClientsName := w.owners[value] != ""
	isHarmless := !credentialName.MatchString(name) && (getsClientsName || numberOrSwitch.MatchString(value))
	if plainValue.MatchString(value) && (isKnown || namesLock || isHarmless) {
		return text
	}
	return name + "=" + secretMark
}
