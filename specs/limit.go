package specs

// Limit is what a product does with a value that it does not support. It applies however
// the value is set, also in a search for a threshold.
type Limit struct {
	Flag string `yaml:"flag"`
	// Min and Max bound a duration; either may be empty. They are expressions, as in a
	// spec, and see the values that earlier limits leave. Min wins over Max.
	Min string `yaml:"min"`
	Max string `yaml:"max"`
	// Value is a value of a parameter that the product does not have.
	Value string `yaml:"value"`
	// Refused says why such a value is an error. If it is empty, the product clamps the
	// duration, and so does the check.
	Refused string `yaml:"refused"`
}
