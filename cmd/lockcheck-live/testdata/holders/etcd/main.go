// Command etcd holds a concurrency.Mutex until its standard input closes.
// Arguments: address, lock name, lease in seconds.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	client := must(clientv3.NewFromURL(os.Args[1]))
	session := must(concurrency.NewSession(client, concurrency.WithTTL(must(strconv.Atoi(os.Args[3])))))
	if err := concurrency.NewMutex(session, os.Args[2]).Lock(context.Background()); err != nil {
		log.Fatal(err)
	}
	fmt.Println("held")
	must(io.Copy(io.Discard, os.Stdin))
}
