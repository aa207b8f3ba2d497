// Command confirming is a lock on one or several Redis servers for lockcheck-live test. Its calls
// read the key before and after they change it. It is correct unless -bug names the call that
// mishandles an error of the second read.
package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"log"
	mathrand "math/rand/v2"
	"os"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
)

var (
	bug = flag.String("bug", "", "acquire, renew or release")

	ctx      = context.Background()
	name, id = os.Getenv("LOCK_NAME"), ""
	ttl      time.Duration
	nodes    []*redis.Client
)

const (
	acquireScript = `return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) and 1 or 0`
	renewScript   = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('PEXPIRE', KEYS[1], ARGV[2]) or 0`
	releaseScript = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`
)

var errUnconfirmed = errors.New("the second read failed")

func owner(node *redis.Client) (string, error) {
	value, err := node.Get(ctx, name).Result()
	if errors.Is(err, redis.Nil) {
		return "", nil
	}
	return value, err
}

// change runs a script between two reads, and reports whether the key is then this client's.
func change(node *redis.Client, script string) (bool, error) {
	if _, err := owner(node); err != nil {
		return false, err
	}
	if err := node.Eval(ctx, script, []string{name}, id, ttl.Milliseconds()).Err(); err != nil {
		return false, err
	}
	value, err := owner(node)
	if err != nil {
		return false, errUnconfirmed
	}
	return value == id, nil
}

func acquire() time.Time {
	for {
		id = rand.Text()
		until := time.Now().Add(ttl)
		votes := 0
		for _, node := range nodes {
			mine, err := change(node, acquireScript)
			if mine || *bug == "acquire" && errors.Is(err, errUnconfirmed) {
				votes++
			}
		}
		if votes > len(nodes)/2 {
			return until
		}
		if len(nodes) > 1 {
			for _, node := range nodes {
				node.Eval(ctx, releaseScript, []string{name}, id)
			}
		}
		time.Sleep(ttl/40 + mathrand.N(ttl/20))
	}
}

func renew() bool {
	votes := 0
	for _, node := range nodes {
		mine, err := change(node, renewScript)
		if *bug == "renew" && errors.Is(err, errUnconfirmed) {
			node.Eval(ctx, releaseScript, []string{name}, id) // it cleans up, but counts the renewal
			mine = true
		}
		if mine {
			votes++
		}
	}
	return votes > len(nodes)/2
}

func release() {
	for _, node := range nodes {
		_, err := change(node, releaseScript)
		for *bug == "release" && errors.Is(err, errUnconfirmed) { // it forgets to read again
			time.Sleep(ttl / 10)
		}
	}
}

func main() {
	flag.Parse()
	logging.Disable()
	var err error
	ttl, err = time.ParseDuration(os.Getenv("LOCK_TTL_MS") + "ms")
	if err != nil {
		log.Fatal(err)
	}
	for addr := range strings.SplitSeq(os.Getenv("LOCK_ADDRS"), ",") {
		nodes = append(nodes, redis.NewClient(&redis.Options{Addr: addr, MaxRetries: -1, ReadTimeout: ttl * 3 / 10}))
	}

	lines := bufio.NewScanner(os.Stdin)
	fmt.Println("ready renew")
	lines.Scan()
	fmt.Printf("acquired until=%d\n", acquire().UnixMilli())
	for lines.Scan() && lines.Text() == "renew" {
		until := time.Now().Add(ttl)
		if renew() {
			fmt.Printf("renewed until=%d\n", until.UnixMilli())
		} else {
			fmt.Println("lost")
		}
	}
	release()
	fmt.Println("released")
}
