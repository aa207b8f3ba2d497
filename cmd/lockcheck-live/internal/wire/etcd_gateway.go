package wire

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/encoding/protojson"
)

// etcd's JSON API encodes keys and values in base64, and begins each response with a header
// that would fill a step of a trace.
var (
	gatewayPath   = regexp.MustCompile(`^/v3(?:alpha|beta)?/((?:kv|lease|lock|election|auth)/.+|watch)`)
	gatewayHeader = regexp.MustCompile(`"header":\{[^{}]*("revision":"\d+")[^{}]*\}`)
	gatewayBytes  = regexp.MustCompile(`"(key|value|range_end|name)":"([\w+/=]+)"`)
)

// gatewayCall returns the call of that API, such as kv/put, or "".
func gatewayCall(request *http.Request) string {
	if match := gatewayPath.FindStringSubmatch(request.RequestURI); match != nil {
		return match[1]
	}
	return ""
}

// gatewayTxn is the call of a transaction. Its JSON is too long for a step, and omits an outcome of
// false, so it is told as one over gRPC is.
const gatewayTxn = "kv/txn"

func classifyGatewayRequest(m *Message, request *http.Request, body []byte) {
	switch call := gatewayCall(request); {
	case strings.HasPrefix(call, "auth/"): // its body has a password
		m.Text, m.Kind = request.Method+" "+request.RequestURI, Setup
	case call == gatewayTxn:
		if txn := new(pb.TxnRequest); protojson.Unmarshal(body, txn) == nil {
			m.Text = request.Method + " " + request.RequestURI + strings.TrimPrefix(txnRequest(txn, decimalLease), "Txn")
		}
	case call == "lease/grant":
		var grant struct{ TTL json.Number }
		_ = json.Unmarshal(body, &grant)
		m.TTL, _ = time.ParseDuration(grant.TTL.String() + "s")
	}
}

// responseText is [bodyText] for a response.
func responseText(request *http.Request, body []byte) string {
	if txn := new(pb.TxnResponse); gatewayCall(request) == gatewayTxn && protojson.Unmarshal(body, txn) == nil {
		return txnResponse(txn)
	}
	return bodyText(request, body)
}

func readableGatewayBody(body []byte) []byte {
	body = gatewayHeader.ReplaceAll(body, []byte("$1"))
	return gatewayBytes.ReplaceAllFunc(body, func(field []byte) []byte {
		match := gatewayBytes.FindSubmatch(field)
		decoded, err := base64.StdEncoding.DecodeString(string(match[2]))
		if err != nil {
			return field
		}
		return fmt.Appendf(nil, `"%s":"%s"`, match[1], value(decoded))
	})
}
