// Command expiring is a lock for lockcheck-live test whose record holds its expiry time.
// The server never removes it, so a waiter must take it over, as -takeover says.
package main

import (
	"bufio"
	"crypto/rand"
	"flag"
	"fmt"
	"log"
	"os"
	"time"
)

var (
	target   = flag.String("target", "redis", "redis or postgres")
	takeover = flag.String("takeover", "compare", "how to replace an expired record; each store lists its ways")
	retry    = flag.Float64("retry", 0.2, "the leases between a waiter's attempts")
	watch    = flag.Bool("watch", false, "a record has expired once this waiter has seen it for a lease")

	name = os.Getenv("LOCK_NAME")
	ttl  time.Duration
)

// store keeps the lock's record. A request that fails returns false or "".
type store interface {
	create(record string) bool
	read() string
	replace(old, record string) bool
	remove(record string) bool
}

var firstSeen = map[string]time.Time{}

func hasExpired(record string) bool {
	if *watch {
		if firstSeen[record].IsZero() {
			firstSeen[record] = time.Now()
		}
		return time.Since(firstSeen[record]) > ttl
	}
	var expiry int64
	_, err := fmt.Sscanf(record, "%d:", &expiry)
	check(err)
	return time.Now().UnixMilli() > expiry
}

func try(db store, record string) bool {
	if db.create(record) {
		return true
	}
	old := db.read()
	return old != "" && hasExpired(old) && db.replace(old, record)
}

func acquire(db store) (record string, until int64) {
	for {
		until = time.Now().Add(ttl).UnixMilli()
		record = fmt.Sprintf("%d:%s", until, rand.Text())
		if try(db, record) && time.Now().UnixMilli() < until {
			return record, until
		}
		time.Sleep(time.Duration(*retry * float64(ttl)))
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	flag.Parse()
	var err error
	ttl, err = time.ParseDuration(os.Getenv("LOCK_TTL_MS") + "ms")
	check(err)
	connect := connectRedis
	if *target == "postgres" {
		connect = connectPostgres
	}
	db := connect()
	lines := bufio.NewScanner(os.Stdin)

	fmt.Println("ready")
	lines.Scan()
	record, until := acquire(db)
	fmt.Printf("acquired until=%d\n", until)
	lines.Scan()
	db.remove(record)
	fmt.Println("released")
}
