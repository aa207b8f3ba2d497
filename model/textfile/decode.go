package textfile

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"unicode/utf16"
	"unicode/utf8"
)

// Decode converts data to UTF-8 with LF line ends and no byte order mark. It
// rejects binary data and unresolved merge conflicts. The name is used in
// errors. The result may share memory with data.
func Decode(name string, data []byte) ([]byte, error) {
	if bytes.HasPrefix(data, []byte("\xff\xfe\x00\x00")) || bytes.HasPrefix(data, []byte("\x00\x00\xfe\xff")) {
		return nil, &Error{Name: name, Err: errors.New("UTF-32 is not supported: save the file as UTF-8")}
	}
	truncated := false
	if order := utf16Order(data); order != nil {
		truncated = len(data)%2 != 0
		data = fromUTF16(data, order)
	}
	if bytes.IndexByte(data, 0) >= 0 {
		return nil, &Error{Name: name, Err: fmt.Errorf("%w: it contains binary data", ErrBinary)}
	}
	if !utf8.Valid(data) {
		data = fromWindows1252(data)
	}
	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	if bytes.IndexByte(data, '\r') >= 0 {
		data = bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n"))
		data = bytes.ReplaceAll(data, []byte("\r"), []byte("\n"))
	}
	if truncated {
		line := 1 + bytes.Count(data, []byte("\n"))
		return nil, &Error{Name: name, Line: line, Err: errors.New("the UTF-16 text ends in the middle of a character")}
	}
	if line := conflictLine(data); line > 0 {
		return nil, &Error{Name: name, Line: line, Err: ErrConflict}
	}
	return data, nil
}

// utf16Order returns the byte order of UTF-16 text, or nil for other data. Text
// without a byte order mark is recognised by two leading ASCII characters.
func utf16Order(data []byte) binary.ByteOrder {
	ascii := func(c uint16) bool { return c >= '\t' && c <= '~' }
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		if len(data) >= 2 && order.Uint16(data) == 0xfeff ||
			len(data) >= 4 && ascii(order.Uint16(data)) && ascii(order.Uint16(data[2:])) {
			return order
		}
	}
	return nil
}

func fromUTF16(data []byte, order binary.ByteOrder) []byte {
	units := make([]uint16, len(data)/2)
	for i := range units {
		units[i] = order.Uint16(data[2*i:])
	}
	return []byte(string(utf16.Decode(units)))
}

// windows1252 maps the bytes 0x80 to 0x9f, where Windows-1252 differs from Latin-1.
var windows1252 = []rune("€\ufffd‚ƒ„…†‡ˆ‰Š‹Œ\ufffdŽ\ufffd\ufffd‘’“”•–—˜™š›œ\ufffdžŸ")

// fromWindows1252 converts only the bytes that are not valid UTF-8, so a UTF-8
// file with one pasted Latin-1 comment keeps its other characters.
func fromWindows1252(data []byte) []byte {
	text := make([]byte, 0, len(data))
	for len(data) > 0 {
		r, n := utf8.DecodeRune(data)
		if r == utf8.RuneError && n == 1 {
			if r = rune(data[0]); r < 0xa0 {
				r = windows1252[r-0x80]
			}
		}
		text = utf8.AppendRune(text, r)
		data = data[n:]
	}
	return text
}

// conflictLine returns the first line of the first merge conflict, or 0.
func conflictLine(text []byte) int {
	number, start := 0, 0
	for line := range bytes.Lines(text) {
		number++
		switch {
		case bytes.HasPrefix(line, []byte("<<<<<<< ")):
			start = number
		case start > 0 && bytes.HasPrefix(line, []byte(">>>>>>> ")):
			return start
		}
	}
	return 0
}
