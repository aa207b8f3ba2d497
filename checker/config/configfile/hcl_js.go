package configfile

import "go.yaml.in/yaml/v3"

// The studio reads no files, so its download leaves out this large parser.
func hclTree(string) ([]*yaml.Node, error) {
	return nil, syntaxError(0, "this build cannot read HCL")
}
