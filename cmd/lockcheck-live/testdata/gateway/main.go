// Command gateway is a lock over etcd's JSON API, for lockcheck-live test. Its bug is that it
// reads the key, and then writes it without a condition. With -txn the write has one, and the
// bug is that it relies on the lock for ever.
package main

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"time"
)

type object = map[string]any

// post sends the head and the body apart, as Python does.
func post(path string, request object) (response object) {
	body, err := json.Marshal(request)
	check(err)
	conn, err := net.Dial("tcp", os.Getenv("LOCK_ADDR"))
	check(err)
	defer func() { _ = conn.Close() }()
	_, err = fmt.Fprintf(conn, "POST /v3/%s HTTP/1.1\r\nHost: etcd\r\nContent-Length: %d\r\n\r\n", path, len(body))
	check(err)
	time.Sleep(time.Millisecond)
	_, err = conn.Write(body)
	check(err)
	answer, err := http.ReadResponse(bufio.NewReader(conn), nil)
	check(err)
	check(json.NewDecoder(answer.Body).Decode(&response))
	return response
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func acquireByTxn(key []byte, ttl time.Duration) (lease any) {
	for ; ; time.Sleep(ttl / 20) {
		lease = post("lease/grant", object{"TTL": int(ttl.Seconds())})["ID"]
		txn := object{
			"compare": []object{{"key": key, "result": "EQUAL", "target": "CREATE", "create_revision": 0}},
			"success": []object{{"request_put": object{"key": key, "lease": lease}}},
		}
		if post("kv/txn", txn)["succeeded"] == true {
			fmt.Println("acquired")
			return lease
		}
	}
}

func acquireByPut(key []byte, ttl time.Duration) (lease any) {
	for post("kv/range", object{"key": key})["kvs"] != nil {
		time.Sleep(ttl / 20)
	}
	until := time.Now().Add(ttl)
	lease = post("lease/grant", object{"TTL": int(ttl.Seconds())})["ID"]
	post("kv/put", object{"key": key, "lease": lease})
	fmt.Printf("acquired until=%d\n", until.UnixMilli())
	return lease
}

func main() {
	usesTxn := flag.Bool("txn", false, "acquire in a transaction")
	flag.Parse()
	acquire := acquireByPut
	if *usesTxn {
		acquire = acquireByTxn
	}

	ttl, err := time.ParseDuration(os.Getenv("LOCK_TTL_MS") + "ms")
	check(err)
	key, lines := []byte(os.Getenv("LOCK_NAME")), bufio.NewScanner(os.Stdin)

	fmt.Println("ready")
	lines.Scan()
	lease := acquire(key, ttl)
	lines.Scan()
	post("lease/revoke", object{"ID": lease})
	fmt.Println("released")
}
