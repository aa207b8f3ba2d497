package wire

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"testing"
)

func withBody(head, body string) []byte {
	return fmt.Appendf(nil, "%s\r\nContent-Length: %d\r\n\r\n%s", head, len(body), body)
}

func httpChunk(text string) []byte { return fmt.Appendf(nil, "%x\r\n%s\r\n", len(text), text) }

const chunkedHead = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"

func httpConversation() conversation {
	var zipped bytes.Buffer
	writer := gzip.NewWriter(&zipped)
	_, _ = writer.Write([]byte("taken"))
	_ = writer.Close()
	return conversation{[]chunk{
		client(withBody("PUT /kv/job?acquire=1 HTTP/1.1\r\nAuthorization: secret\r\nIf-None-Match: *", "{\n \"owner\": 1\n}")),
		server([]byte("HTTP/1.1 100 Continue\r\n\r\n"), withBody("HTTP/1.1 412 Precondition Failed\r\nContent-Encoding: gzip", zipped.String())),
		client([]byte("HEAD /kv/job HTTP/1.1\r\n\r\nDELETE /kv/job HTTP/1.1\r\n\r\n")),
		server([]byte("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nHTTP/1.1 204 No Content\r\n\r\n")),
		client([]byte("PUT /c/job?comp=lease HTTP/1.1\r\nX-Ms-Lease-Action: acquire\r\nX-Ms-Lease-Duration: 15\r\nX-Ms-Version: 2\r\n\r\n")),
		server(withBody("HTTP/1.1 201 Created", "")),
		client([]byte("GET /kv/job HTTP/1.0\r\n\r\n")),
		server([]byte("HTTP/1.0 404 Not Found\r\n\r\nno such key")),
	}, `PUT /kv/job?acquire=1 If-None-Match: * {"owner":1} -> 412 taken
HEAD /kv/job -> 200
DELETE /kv/job -> 204
PUT /c/job?comp=lease x-ms-lease-action: acquire x-ms-lease-duration: 15 -> 201
GET /kv/job -> 404 no such key`}
}

func gatewayConversation() conversation {
	const header = `"header":{"cluster_id":"148","member_id":"102","revision":"7","raft_term":"2"}`
	return conversation{[]chunk{
		client(withBody("POST /v3/auth/authenticate HTTP/1.1", `{"password": "secret"}`)),
		server(withBody("HTTP/1.1 200 OK", "{}")),
		client(withBody("POST /v3/lease/grant HTTP/1.1", `{"TTL": 2}`)),
		server([]byte(chunkedHead), httpChunk("{"+header+","), httpChunk(`"ID":"5"}`), []byte("0\r\nGrpc-Trailer: x\r\n\r\n")),
		client(withBody("POST /v3/kv/txn HTTP/1.1", `{"compare": [{"key": "am9i", "result": "EQUAL", "target": "CREATE", "create_revision": 0}],
			"success": [{"request_put": {"key": "am9i", "value": "bWU=", "lease": 25}}], "failure": [{"requestRange": {"key": "am9i"}}]}`)),
		server(withBody("HTTP/1.1 200 OK", "{"+header+`,"responses":[{"response_range":{"kvs":[{"key":"am9i","value":"eW91"}]}}]}`)),
		client(withBody("POST /v3/kv/txn HTTP/1.1", `{"unknown": {"key": "am9i"}}`)),
		server(withBody("HTTP/1.1 400 Bad Request", `{"error":"invalid"}`)),
		client(withBody("POST /v3/watch HTTP/1.1", `{"create_request": {"key": "am9i"}}`)),
		server([]byte(chunkedHead), httpChunk(`{"created":true}`+"\n")),
		server(httpChunk(`{"type":"DELETE","key":"am9i"}` + "\n")),
	}, `POST /v3/auth/authenticate {setup} -> 200 {}
POST /v3/lease/grant {"TTL":2} {2s} -> 200 {"revision":"7","ID":"5"}
POST /v3/kv/txn if create(job) = 0 then [Put job me with lease 25] else [Range job] -> 200 false at revision 7, [job = you]
POST /v3/kv/txn {"unknown":{"key":"job"}} -> 400 {"error":"invalid"}
POST /v3/watch {"create_request":{"key":"job"}} -> 200 {"created":true}
{"type":"DELETE","key":"job"}`}
}

func TestOnlyAHeadWhoseBodyMustFollowIsPartial(t *testing.T) {
	for headers, want := range map[string]bool{
		"Content-Length: 4":                         true,
		"Content-Length: 4\r\nExpect: 100-continue": false,
		"Transfer-Encoding: chunked":                false,
	} {
		parts := NewDecoder(&Scripts{}).Decode(true, []byte("PUT /job HTTP/1.1\r\n"+headers+"\r\n\r\n"))
		if len(parts) != 1 || parts[0].Message != nil || parts[0].Partial != want {
			t.Errorf("%q: got %+v", headers, parts)
		}
	}
}

func TestMalformedTrailerEndsTheDecoding(t *testing.T) {
	d := NewDecoder(&Scripts{})
	d.Decode(true, []byte("GET /job HTTP/1.1\r\n\r\n"))
	d.Decode(false, []byte(chunkedHead+"0\r\n\nabc"))
	if parts := d.Decode(false, []byte("\r\n\r\n")); parts != nil {
		t.Errorf("got %+v", parts)
	}
}

// A client may act on the status alone, so a fault of the response must start there.
func TestResponseCountsFromItsHead(t *testing.T) {
	d := NewDecoder(&Scripts{})
	request := d.Decode(true, []byte("GET /job HTTP/1.1\r\n\r\n"))[0].Message
	head := d.Decode(false, []byte("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\n"))[0].Message
	if head == nil || head.Request != request || head.Amends || head.Status != 200 {
		t.Errorf("got %+v", head)
	}
}
