// Command etcd is a concurrency.Mutex with its fencing token. It needs --target etcd
// and a lease of whole seconds.
//
// This lock violates mutual-exclusion: the library checks its deadline only once a second, so
// session.Done can fire after another client has acquired. Let storage check the token.
package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"os"
	"strconv"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	ttl, err := strconv.Atoi(os.Getenv("LOCK_TTL_MS"))
	check(err)
	client, err := clientv3.NewFromURL(os.Getenv("LOCK_ADDR"))
	check(err)
	session, err := concurrency.NewSession(client, concurrency.WithTTL(ttl/1000))
	check(err)
	mutex := concurrency.NewMutex(session, os.Getenv("LOCK_NAME"))
	lines := bufio.NewScanner(os.Stdin)

	fmt.Println("ready")
	lines.Scan()
	check(mutex.Lock(context.Background()))
	fmt.Printf("acquired token=%d\n", mutex.Header().Revision)
	go func() {
		<-session.Done()
		fmt.Println("lost")
	}()
	lines.Scan()
	check(mutex.Unlock(context.Background()))
	fmt.Println("released")
}
