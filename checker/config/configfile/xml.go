package configfile

import (
	"encoding/xml"
	"errors"
	"io"
	"strings"

	"go.yaml.in/yaml/v3"
)

// xmlTag marks the root of an XML document.
const xmlTag = "!!xml"

// xmlTree turns attributes and child elements into keys. The text of an element that has
// either becomes its key "value", as in <property name="ttl">5</property>.
func xmlTree(text string) ([]*yaml.Node, error) {
	d := xml.NewDecoder(strings.NewReader(text))
	d.Entity = xml.HTMLEntity
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil } // already decoded
	open, texts := []*yaml.Node{mapping(1)}, [][]byte{nil}
	for {
		line, _ := d.InputPos()
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			open[0].Tag = xmlTag
			return open[:1], nil
		}
		if err != nil {
			line, _ = d.InputPos()
			return nil, syntaxError(line, "invalid XML")
		}
		top := len(open) - 1
		switch token := token.(type) {
		case xml.StartElement:
			n := mapping(line)
			for _, a := range token.Attr {
				put(n, a.Name.Local, scalar(a.Value, line))
			}
			put(open[top], token.Name.Local, n)
			open, texts = append(open, n), append(texts, nil)
		case xml.CharData:
			texts[top] = append(texts[top], token...)
		case xml.EndElement:
			n := open[top]
			if value := scalar(strings.TrimSpace(string(texts[top])), n.Line); n.Content == nil {
				*n = *value
			} else if value.Value != "" {
				put(n, "value", value)
			}
			open, texts = open[:top], texts[:top]
		}
	}
}
