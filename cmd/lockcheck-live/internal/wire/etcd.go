package wire

import (
	"fmt"
	"path"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

// unmarshal decodes the request or response of a method such as "/etcdserverpb.KV/Txn".
// It returns nil for another service, or a compressed message.
func unmarshal(method string, request bool, body []byte) proto.Message {
	name := strings.ReplaceAll(strings.TrimPrefix(method, "/"), "/", ".")
	found, _ := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName(name))
	descriptor, ok := found.(protoreflect.MethodDescriptor)
	if !ok {
		return nil
	}
	of := descriptor.Output()
	if request {
		of = descriptor.Input()
	}
	messageType, err := protoregistry.GlobalTypes.FindMessageByName(of.FullName())
	if err != nil {
		return nil
	}
	m := messageType.New().Interface()
	if proto.Unmarshal(body, m) != nil {
		return nil
	}
	return m
}

func etcdRequest(method string, body []byte) *Message {
	name := path.Base(method)
	switch path.Dir(method) {
	case "/etcdserverpb.Auth", "/etcdserverpb.Cluster", "/etcdserverpb.Maintenance":
		return &Message{Text: name, Kind: Setup}
	case "/grpc.health.v1.Health":
		return &Message{Text: name, Kind: Ping}
	}
	m := &Message{}
	switch r := unmarshal(method, true, body).(type) {
	case *pb.RangeRequest:
		m.Text = rangeRequest(r)
	case *pb.PutRequest:
		m.Text = putRequest(r, hexLease)
	case *pb.DeleteRangeRequest:
		m.Text = deleteRequest(r)
	case *pb.TxnRequest:
		m.Text = txnRequest(r, hexLease)
	case *pb.LeaseGrantRequest:
		m.Text, m.TTL = fmt.Sprintf("%s TTL=%ds", name, r.TTL), time.Duration(r.TTL)*time.Second
	case *pb.LeaseKeepAliveRequest:
		m.Text, m.Kind = fmt.Sprintf("%s %016x", name, r.ID), KeepAlive
	case interface{ GetID() int64 }:
		m.Text = fmt.Sprintf("%s %016x", name, r.GetID())
	case *pb.WatchRequest:
		m.Text, m.Kind = watchRequest(r)
	default:
		m.Text = name + " " + Fragments(body)
	}
	return m
}

func keys(key, rangeEnd []byte) string {
	if len(rangeEnd) > 0 {
		return value(key) + "*"
	}
	return value(key)
}

func rangeRequest(r *pb.RangeRequest) string {
	text := "Range " + keys(r.Key, r.RangeEnd)
	if r.MaxCreateRevision > 0 {
		text += fmt.Sprint(" created up to revision ", r.MaxCreateRevision)
	}
	return text
}

// A leaseFormat prints the ID of a lease as the other calls of its API do.
type leaseFormat string

const hexLease, decimalLease leaseFormat = "%016x", "%d"

func (f leaseFormat) text(id int64) string { return fmt.Sprintf(string(f), id) }

func putRequest(r *pb.PutRequest, lease leaseFormat) string {
	text := "Put " + value(r.Key) + " " + value(r.Value)
	if r.Lease != 0 {
		text += " with lease " + lease.text(r.Lease)
	}
	return text
}

func deleteRequest(r *pb.DeleteRangeRequest) string { return "DeleteRange " + keys(r.Key, r.RangeEnd) }

var relations = map[pb.Compare_CompareResult]string{pb.Compare_EQUAL: "=", pb.Compare_GREATER: ">", pb.Compare_LESS: "<", pb.Compare_NOT_EQUAL: "!="}

func txnRequest(r *pb.TxnRequest, lease leaseFormat) string {
	var conditions []string
	for _, c := range r.Compare {
		operand := fmt.Sprint(c.GetVersion() + c.GetCreateRevision() + c.GetModRevision()) // one is set
		switch c.Target {
		case pb.Compare_VALUE:
			operand = value(c.GetValue())
		case pb.Compare_LEASE:
			operand = lease.text(c.GetLease())
		}
		conditions = append(conditions, fmt.Sprintf("%s(%s) %s %s", strings.ToLower(c.Target.String()), keys(c.Key, c.RangeEnd), relations[c.Result], operand))
	}
	text := "Txn"
	if conditions != nil {
		text += " if " + strings.Join(conditions, " and ") + " then"
	}
	text += " " + txnOperations(r.Success, lease)
	if len(r.Failure) > 0 {
		text += " else " + txnOperations(r.Failure, lease)
	}
	return text
}

func txnOperations(ops []*pb.RequestOp, lease leaseFormat) string {
	var texts []string
	for _, op := range ops {
		switch op := op.Request.(type) {
		case *pb.RequestOp_RequestRange:
			texts = append(texts, rangeRequest(op.RequestRange))
		case *pb.RequestOp_RequestPut:
			texts = append(texts, putRequest(op.RequestPut, lease))
		case *pb.RequestOp_RequestDeleteRange:
			texts = append(texts, deleteRequest(op.RequestDeleteRange))
		case *pb.RequestOp_RequestTxn:
			texts = append(texts, txnRequest(op.RequestTxn, lease))
		}
	}
	return list(texts)
}

func watchRequest(r *pb.WatchRequest) (string, Kind) {
	create := r.GetCreateRequest()
	switch {
	case r.GetCancelRequest() != nil:
		return "cancel Watch", Operation
	case create == nil:
		return "Watch progress", Ping
	case create.StartRevision == 0:
		return "Watch " + keys(create.Key, create.RangeEnd) + " from now", Operation
	}
	return fmt.Sprintf("Watch %s from revision %d", keys(create.Key, create.RangeEnd), create.StartRevision), Operation
}

// etcdResponse describes a response or a notification. A notification without events has no text.
func etcdResponse(method string, body []byte) (text string, notification bool) {
	switch r := unmarshal(method, false, body).(type) {
	case *pb.RangeResponse:
		return keyValues(r.Kvs), false
	case *pb.PutResponse:
		return fmt.Sprint("revision ", r.Header.GetRevision()), false
	case *pb.DeleteRangeResponse:
		return fmt.Sprint("deleted ", r.Deleted), false
	case *pb.TxnResponse:
		return txnResponse(r), false
	case *pb.LeaseGrantResponse:
		return fmt.Sprintf("%016x, TTL=%ds", r.ID, r.TTL), false
	case interface{ GetTTL() int64 }:
		if r.GetTTL() <= 0 {
			return "expired", false
		}
		return fmt.Sprintf("TTL=%ds", r.GetTTL()), false
	case *pb.WatchResponse:
		return watchResponse(r)
	case nil:
		return Fragments(body), false
	}
	return "OK", false
}

func txnResponse(r *pb.TxnResponse) string {
	text := fmt.Sprintf("%t at revision %d", r.Succeeded, r.Header.GetRevision())
	for _, op := range r.Responses {
		if read := op.GetResponseRange(); read != nil {
			text += ", " + keyValues(read.Kvs)
		}
	}
	return text
}

func keyValues(kvs []*mvccpb.KeyValue) string {
	var texts []string
	for _, kv := range kvs {
		text := value(kv.Key)
		if len(kv.Value) > 0 {
			text += " = " + value(kv.Value)
		}
		texts = append(texts, text)
	}
	return list(texts)
}

func watchResponse(r *pb.WatchResponse) (text string, notification bool) {
	switch {
	case r.Created:
		return fmt.Sprint("created at revision ", r.Header.GetRevision()), false
	case r.Canceled:
		return "canceled", false
	}
	var events []string
	for _, e := range r.Events {
		events = append(events, fmt.Sprintf("%v %s at revision %d", e.Type, value(e.Kv.GetKey()), e.Kv.GetModRevision()))
	}
	return strings.Join(events, ", "), true
}
