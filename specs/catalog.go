package specs

import (
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"
)

//go:embed catalog/*.yaml expected/*.yaml
var data embed.FS

// catalogFile is the catalogue of one spec. It is decoded on first use, since
// decoding all files takes longer than checking a small protocol.
type catalogFile struct {
	text    string
	entries func() ([]Entry, error)
}

var catalog = sync.OnceValue(func() []catalogFile {
	var all []catalogFile
	names, _ := fs.Glob(data, "catalog/*.yaml") // the pattern is valid
	for _, name := range names {
		content, _ := data.ReadFile(name) // embedded, and just listed
		text := string(content)
		all = append(all, catalogFile{text, sync.OnceValues(func() ([]Entry, error) { return decodeEntries(name, text) })})
	}
	return all
})

// All returns the protocols in catalogue order, without the products. It fails
// only if an embedded file is invalid.
func All() ([]Entry, error) {
	all, err := Entries()
	return slices.DeleteFunc(all, func(e Entry) bool { return e.Base != "" }), err
}

// Entries returns the protocols and the products in catalogue order.
func Entries() ([]Entry, error) {
	var all []Entry
	for _, file := range catalog() {
		entries, err := file.entries()
		if err != nil {
			return nil, err
		}
		all = append(all, entries...)
	}
	return all, nil
}

// Names returns the names of the protocols.
func Names() []string {
	all, _ := All()
	var names []string
	for _, e := range all {
		names = append(names, e.Name)
	}
	return names
}

// KnownNames returns every name that [Find] accepts.
func KnownNames() []string {
	all, _ := Entries()
	var names []string
	for _, e := range all {
		names = append(append(names, e.Name), e.Aliases...)
	}
	return names
}

// Find returns the protocol or product with that name or alias.
func Find(name string) (e Entry, found bool) {
	for _, file := range catalog() {
		if !strings.Contains(file.text, name) {
			continue
		}
		entries, _ := file.entries()
		for _, e := range entries {
			if e.Name == name || slices.Contains(e.Aliases, name) {
				return e, true
			}
		}
	}
	return Entry{}, false
}

// Pretested returns the entries of a spec that have [Entry.Pretested].
func Pretested(spec string) (found []Entry) {
	for _, file := range catalog() {
		if !strings.Contains(file.text, "spec: "+spec) {
			continue
		}
		entries, _ := file.entries()
		for _, e := range entries {
			if e.Pretested && e.Spec == spec {
				found = append(found, e)
			}
		}
	}
	return found
}

// decodeEntries reads a catalogue file, which has one YAML document per entry.
func decodeEntries(file, text string) ([]Entry, error) {
	var all []Entry
	var shared []Caveat
	for d := strict(text); ; {
		var e Entry
		if err := d.Decode(&e); errors.Is(err, io.EOF) {
			return all, nil
		} else if err != nil {
			return nil, yamlError(file, err)
		}
		if len(all) == 0 {
			shared = e.SharedCaveats
		}
		if e.Base == "" { // a product gets them from its base
			e.Caveats = append(e.Caveats, shared...)
		}
		for i := range e.Caveats {
			e.Caveats[i].completeText()
		}
		if e.Base != "" {
			i := slices.IndexFunc(all, func(base Entry) bool { return base.Name == e.Base && base.Base == "" })
			if i < 0 {
				return nil, fmt.Errorf("%s: %s: base %q is not a protocol earlier in this file", file, e.Name, e.Base)
			}
			e = e.inherit(all[i])
		} else if len(all) > 0 {
			e.shareWithFamily(all[0])
		}
		for kind, x := range e.NotApplicable {
			if x.Reason == "" && x.Source == "" {
				delete(e.NotApplicable, kind)
			} else if x.Reason == "" || x.Source == "" {
				return nil, fmt.Errorf("%s: %s: not-applicable %s needs a reason and a source", file, e.Name, kind)
			}
		}
		if _, err := fs.Stat(files, e.Spec); err != nil {
			return nil, fmt.Errorf("%s: %s: there is no spec %q", file, e.Name, e.Spec)
		}
		if e.Verdict != verdictSafe && e.Verdict != verdictUnsafe {
			return nil, fmt.Errorf("%s: %s: verdict must be safe or unsafe, not %q", file, e.Name, e.Verdict)
		}
		all = append(all, e)
	}
}

// strict returns a decoder that rejects unknown and duplicate keys.
func strict(text string) *yaml.Decoder {
	d := yaml.NewDecoder(strings.NewReader(text))
	d.KnownFields(true)
	return d
}

// yamlError puts a decoding error on one line, after the file name.
func yamlError(file string, err error) error {
	message := strings.TrimPrefix(err.Error(), "yaml: ")
	if several := (*yaml.TypeError)(nil); errors.As(err, &several) {
		message = strings.Join(several.Errors, "; ")
	}
	return fmt.Errorf("%s: %s", file, message)
}
