package request

// ConfigFile is a deployed file or source code with a product's options.
type ConfigFile struct {
	Name string // its extension selects the format
	Text []byte // if nil, the named file is read
	// Selector is the PATH of FILE#PATH, which selects a subtree, document, profile or job.
	// With the prefix "not:", it leaves that out.
	// Without it and Text, Name may be FILE#PATH.
	Selector string
	// Pins says, by [report.Occurrence.Key], whether the program reads a place. It is nil unless a
	// gate has pinned the file.
	Pins map[string]bool
}

// String returns FILE#PATH, or the name if there is no selector.
func (f ConfigFile) String() string {
	if f.Selector == "" {
		return f.Name
	}
	return f.Name + "#" + f.Selector
}
