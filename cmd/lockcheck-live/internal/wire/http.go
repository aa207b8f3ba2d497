package wire

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
)

var httpStart = regexp.MustCompile(`^[A-Z]{3,7} /`)

// http1 decodes HTTP/1 without TLS. A response counts from its head, on which a client may
// already act, and its body amends it.
type http1 struct {
	calls      []httpCall // that await a response, or the rest of it
	awaitsBody bool       // the client owes the rest of a request, and needs no answer first

	response []byte // so far
	answered bool   // its head has been reported
	events   int    // the JSON objects of its body that have been reported, if it is a stream
}

type httpCall struct {
	request *http.Request
	message *Message
}

// prefixReader reads what has arrived of a connection.
type prefixReader struct {
	rest      []byte
	exhausted bool // more was asked for, so an error may only mean that the rest is missing
}

func (p *prefixReader) Read(into []byte) (int, error) {
	if len(p.rest) == 0 {
		p.exhausted = true
		return 0, io.EOF
	}
	n := copy(into, p.rest)
	p.rest = p.rest[n:]
	return n, nil
}

func (h *http1) next(fromClient bool, data []byte) (int, *Message, error) {
	if fromClient {
		return h.nextRequest(data)
	}
	return h.nextResponse(data)
}

func (h *http1) nextRequest(data []byte) (int, *Message, error) {
	h.awaitsBody = false
	source := &prefixReader{rest: data}
	reader := bufio.NewReader(source)
	request, err := http.ReadRequest(reader)
	var body []byte
	if err == nil {
		body, err = io.ReadAll(request.Body)
		h.awaitsBody = err != nil && request.ContentLength > 0 && request.Header.Get("Expect") == ""
	}
	if err != nil && source.exhausted {
		return 0, nil, nil
	}
	if err != nil {
		return 0, nil, err
	}

	m := describeRequest(request, decompressed(request.Header, body))
	h.calls = append(h.calls, httpCall{request, m})
	return len(data) - len(source.rest) - reader.Buffered(), m, nil
}

// operationHeaders say what a request does. The others are routine, or secret.
var operationHeaders = []string{
	"X-Amz-Target", "If-Match", "If-None-Match", "If-Unmodified-Since", "x-goog-if-generation-match", "x-goog-if-metageneration-match",
	"x-ms-lease-action", "x-ms-lease-id", "x-ms-proposed-lease-id", "x-ms-lease-duration", "x-ms-lease-break-period",
}

func describeRequest(request *http.Request, body []byte) *Message {
	m := &Message{Text: request.Method + " " + request.RequestURI}
	for _, name := range operationHeaders {
		if text := request.Header.Get(name); text != "" {
			m.Text += fmt.Sprintf(" %s: %s", name, text)
		}
	}
	m.Text = strings.TrimSpace(m.Text + " " + bodyText(request, body))
	classifyGatewayRequest(m, request, body)
	return m
}

func (h *http1) nextResponse(data []byte) (int, *Message, error) {
	call := httpCall{request: &http.Request{}} // if the server speaks first
	if len(h.calls) > 0 {
		call = h.calls[0]
	}
	h.response = append(h.response, data...)
	source := &prefixReader{rest: h.response}
	reader := bufio.NewReader(source)
	response, err := http.ReadResponse(reader, call.request)
	switch {
	case len(h.response) > maxFrame, err == nil && response.StatusCode == http.StatusSwitchingProtocols:
		return 0, nil, errMalformed
	case err != nil && source.exhausted:
		return len(data), nil, nil
	case err != nil:
		return 0, nil, err
	}
	body, err := io.ReadAll(response.Body)
	if err != nil && !source.exhausted {
		return 0, nil, err
	}

	var m *Message
	interim := response.StatusCode < http.StatusOK
	if !interim {
		m = h.describeResponse(call, response, decompressed(response.Header, body))
	}
	if source.exhausted {
		return len(data), m, nil
	}
	size := len(data) - len(source.rest) - reader.Buffered()
	if size <= 0 { // net/http looks ahead for the end of a trailer, and a malformed one ends earlier
		return 0, nil, errMalformed
	}
	h.response, h.answered, h.events = nil, false, 0
	if !interim && len(h.calls) > 0 {
		h.calls = h.calls[1:]
	}
	return size, m, nil
}

// describeResponse returns what is new in a response, or nil. In a stream of JSON objects, such
// as a watch, those after the first are notifications.
func (h *http1) describeResponse(call httpCall, response *http.Response, body []byte) *Message {
	reported, amends := h.events, h.answered
	var events [][]byte
	if response.ContentLength < 0 {
		events = jsonObjects(body)
	}
	h.events, h.answered = len(events), true

	switch {
	case reported == 0:
		text := fmt.Sprint(response.StatusCode, " ", responseText(call.request, body))
		return &Message{Text: strings.TrimSpace(text), Status: response.StatusCode, Request: call.message, Amends: amends}
	case len(events) > reported:
		return &Message{Text: bodyText(call.request, bytes.Join(events[reported:], []byte(" ")))}
	}
	return nil
}

// jsonObjects returns the complete ones with which a body begins.
func jsonObjects(body []byte) (objects [][]byte) {
	decoder := json.NewDecoder(bytes.NewReader(body))
	for {
		var object json.RawMessage
		if err := decoder.Decode(&object); err != nil || object[0] != '{' {
			return objects
		}
		objects = append(objects, object)
	}
}

// decompressed returns as much of a body as can be read so far.
func decompressed(header http.Header, body []byte) []byte {
	if header.Get("Content-Encoding") != "gzip" {
		return body
	}
	reader, err := gzip.NewReader(bytes.NewReader(body))
	if err != nil {
		return nil
	}
	plain, _ := io.ReadAll(io.LimitReader(reader, maxFrame))
	return plain
}

func bodyText(request *http.Request, body []byte) string {
	if len(body) == 0 {
		return ""
	}
	var compact bytes.Buffer
	if json.Compact(&compact, body) == nil {
		body = compact.Bytes()
	}
	if gatewayCall(request) != "" {
		body = readableGatewayBody(body)
	}
	return value(body)
}
