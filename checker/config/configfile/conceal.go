package configfile

import (
	"slices"
	"strings"
	"sync"

	"lockcheck/specs"
)

// A key can begin inside a password, as in "Password = secret-wait_timeout=300". Nothing shows where the
// password ends, and to drop the key would hide an option. So its name keeps only what the catalogue
// knows, and the rest serves only to recognize it; see [Key.WrittenPath].

const (
	credentialName = `(?:pass(?:word|wd|phrase)?|pwd|secret|token|[_-]key|(?:api|access|account)key)`
	valueWord      = `[^\s;,&?|]*`
	furtherWord    = `\s+[^\s;,&?|=:-]` + valueWord // it is no flag
)

// credentialValue matches a credential's name and what may be its value. Only the value's group matches.
var credentialValue = pattern(strings.Join([]string{
	// A shell ends the value of a flag or a variable at the first space.
	`(?:(?i:--[\w-]*` + credentialName + `)|PASS(?:WORD|WD)?|PWD|SECRET|TOKEN|_KEY)=([^\s;,&?|"']` + valueWord + `)`,
	`(?i:` + credentialName + `)["']?\s*[=:]\s*((?:'[^']*'|"[^"]*")` + valueWord + `)`,
	`(?i:` + credentialName + `)["']?\s*[=:]\s*(` + valueWord + `(?:` + furtherWord + `)*)`,
	`(?i:` + credentialName + `)["']?(` + furtherWord + `)`,
}, "|"))

// secrets holds the ranges of a text, in order, that may be the values of credentials.
type secrets []span

func secretsIn(text string) (all secrets) {
	for _, match := range credentialValue().FindAllStringSubmatchIndex(text, -1) {
		all = append(all, span{slices.Max([]int{match[2], match[4], match[6], match[8]}), match[1]})
	}
	return all
}

func (all secrets) has(offset int) bool {
	i, _ := slices.BinarySearchFunc(all, offset, func(s span, offset int) int { return s.end - 1 - offset })
	return i < len(all) && all[i].start <= offset
}

// secretWords returns a function that reports whether a byte of one of some words may be in a credential.
// owner is the key whose value they are, or nil.
func secretWords(owner *Key, args []word) func(index, offset int) bool {
	var starts []int
	find := sync.OnceValue(func() secrets {
		var text strings.Builder
		if owner != nil {
			text.WriteString(owner.Name + "=")
		}
		for _, arg := range args {
			starts = append(starts, text.Len())
			text.WriteString(arg.text + " ")
		}
		return secretsIn(text.String())
	})
	return func(index, offset int) bool {
		found := find()
		return found.has(starts[index] + offset)
	}
}

var withoutSeparators = strings.NewReplacer("-", "", "_", "", ".", "")

// Fold returns a name without its case style.
func Fold(name string) string { return strings.ToLower(withoutSeparators.Replace(name)) }

// optionNames holds the folded names of all products' options.
var optionNames = sync.OnceValue(func() map[string]bool {
	names := map[string]bool{}
	entries, _ := specs.Entries() // without them, more is concealed
	for _, entry := range entries {
		for _, option := range entry.Options() {
			for _, name := range option.Names() {
				names[Fold(name)] = true
			}
		}
	}
	return names
})

// optionSuffix returns the length of the longest name of an option that ends a name, or 0.
func optionSuffix(name string) int {
	const longest = 64
	for length := min(len(name), longest); length > 0; length-- {
		if optionNames()[Fold(name[len(name)-length:])] {
			return length
		}
	}
	return 0
}

// conceal puts *** in place of all but an option's name in the keys from k up to outer, which stays.
func (k *Key) conceal(outer *Key) {
	name := strings.Join(k.Path(k.level()-outer.level()), ".")
	shown := optionSuffix(name)
	if shown == len(name) {
		return
	}
	k.pinned = Digest(name[:len(name)-shown]) + name[len(name)-shown:]
	for ; k.level() > outer.level(); k = k.Parent {
		length := len(k.Name)
		if length > shown {
			k.written = k.Name
			k.Name = "***" + k.Name[length-shown:]
		}
		shown = max(0, shown-length-len("."))
	}
}

// conceal applies [Key.conceal] to a place that was made below outer.
func (at place) conceal(outer place) {
	at.key.conceal(outer.key)
	if at.address != at.key {
		at.address.conceal(outer.address)
	}
}
