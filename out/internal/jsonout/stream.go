package jsonout

import (
	"bytes"
	"encoding/json"
	"io"
	"regexp"
)

// Stream marks the field of a document that [EncodeStream] fills in.
type Stream struct{}

// MarshalJSON writes a number that package json never writes itself.
func (Stream) MarshalJSON() ([]byte, error) { return []byte("-0e0"), nil }

// EncodeStream is like [Encode] for a document with one [Stream] field, which
// becomes a list of n items. Only one item is in memory at a time.
func EncodeStream(w io.Writer, document any, n int, item func(i int) any) error {
	var frame, element bytes.Buffer
	if err := Encode(&frame, document); err != nil {
		return err
	}
	text := frame.String()
	at := regexp.MustCompile(`(?m)^( *)"\w+": (-0e0),?$`).FindStringSubmatchIndex(text)
	indent, head, tail := text[at[2]:at[3]], text[:at[4]]+"[", "]"+text[at[5]:]
	enc := json.NewEncoder(&element)
	enc.SetEscapeHTML(false)
	enc.SetIndent(indent+"  ", "  ")
	for i := range n {
		element.Reset()
		element.WriteString(head + "\n" + indent + "  ")
		if err := enc.Encode(item(i)); err != nil {
			return err
		}
		if _, err := w.Write(bytes.TrimSuffix(element.Bytes(), []byte("\n"))); err != nil {
			return err
		}
		head = ","
	}
	if n > 0 {
		head = "\n" + indent
	}
	_, err := io.WriteString(w, head+tail)
	return err
}
