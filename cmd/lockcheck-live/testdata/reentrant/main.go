// Command reentrant is a Redis lock for lockcheck-live test that its owner may acquire again.
// It is correct only with -counts. Without that, an inner release frees the lock.
package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"flag"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	counts = flag.Bool("counts", false, "only the outermost release frees the lock")
	nests  = flag.Bool("nests", false, "acquire and release once more within the hold")

	ctx      = context.Background()
	name, id = os.Getenv("LOCK_NAME"), rand.Text()
	ttl      time.Duration
	db       *redis.Client
	depth    int
)

const (
	acquireScript = `return (redis.call('GET', KEYS[1]) or ARGV[1]) == ARGV[1] and redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) and 1 or 0`
	releaseScript = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`
)

func tryAcquire() bool {
	acquired, _ := db.Eval(ctx, acquireScript, []string{name}, id, ttl.Milliseconds()).Bool()
	if acquired {
		depth++
	}
	return acquired
}

func release() {
	depth--
	if depth == 0 || !*counts {
		db.Eval(ctx, releaseScript, []string{name}, id)
	}
}

func main() {
	flag.Parse()
	var err error
	ttl, err = time.ParseDuration(os.Getenv("LOCK_TTL_MS") + "ms")
	if err != nil {
		log.Fatal(err)
	}
	db = redis.NewClient(&redis.Options{Addr: os.Getenv("LOCK_ADDR"), MaxRetries: -1})

	lines := bufio.NewScanner(os.Stdin)
	fmt.Println("ready")
	lines.Scan()
	until := time.Now().Add(ttl)
	for !tryAcquire() {
		time.Sleep(ttl / 20)
		until = time.Now().Add(ttl)
	}
	if *nests && tryAcquire() {
		release()
	}
	fmt.Printf("acquired until=%d\n", until.UnixMilli())
	lines.Scan()
	release()
	fmt.Println("released")
}
