// Command multikey has Redis locks with more than one key, for lockcheck-live test. Its
// argument chooses one.
package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"fmt"
	"log"
	"os"
	"strconv"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	ctx      = context.Background()
	name, id = os.Getenv("LOCK_NAME"), rand.Text()
	db       = redis.NewClient(&redis.Options{Addr: os.Getenv("LOCK_ADDR"), MaxRetries: -1, ReadTimeout: -1})
	ttl      time.Duration
)

// The scripts get the lock, the holder's marker and a shared key, and then the owner and the TTL.
const (
	take         = `if not redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return 0 end `
	takeAndMark  = take + `redis.call('SET', KEYS[2], 1, 'PX', ARGV[2]) return 1`
	compareOwner = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`
)

func eval(script string) bool {
	done, _ := db.Eval(ctx, script, []string{name, name + ":held-by:" + id, name + ":shared"}, id, ttl.Milliseconds()).Bool()
	return done
}

func script(source string) func() bool { return func() bool { return eval(source) } }

var locks = map[string]struct{ try, release func() bool }{
	// The release trusts the marker, and never reads the lock's own key.
	"marker": {script(takeAndMark), script(`return redis.call('DEL', KEYS[2]) == 1 and redis.call('DEL', KEYS[1]) or 0`)},

	// A waiter gives milliseconds as seconds, so it sleeps through the expiry of a dead holder's key.
	"sleeper": {
		func() bool {
			won := eval(take + `return 1`)
			if !won {
				db.Do(ctx, "BLPOP", name+":shared", ttl.Milliseconds())
			}
			return won
		},
		script(`redis.call('LPUSH', KEYS[3], 1) ` + compareOwner),
	},

	// Its three keys expire before its validity.
	"shards": {
		func() bool {
			return eachShard(func(key string) bool { return db.SetNX(ctx, key, id, ttl*3/4).Val() })
		},
		func() bool {
			return eachShard(func(key string) bool { return db.Eval(ctx, compareOwner, []string{key}, id).Err() == nil })
		},
	},

	// It is correct. Its owner is the number of a counter that has a TTL.
	"counter": {
		func() bool {
			id = strconv.FormatInt(db.Incr(ctx, name+":shared").Val(), 10)
			return eval(`redis.call('PEXPIRE', KEYS[3], 600000) ` + take + `return 1`)
		},
		script(compareOwner),
	},

	// It is correct, and any marker keeps a rival out.
	"guarded": {
		script(`if #redis.call('KEYS', KEYS[1] .. ':held-by:*') > 0 then return 0 end ` + takeAndMark),
		script(`redis.call('DEL', KEYS[2]) ` + compareOwner),
	},

	// It is correct, and exits if its release finds the key gone.
	"strict": {
		script(take + `return 1`),
		func() bool {
			if !eval(compareOwner) {
				log.Fatal("the lock is not ours")
			}
			return true
		},
	},
}

func eachShard(do func(key string) bool) bool {
	return do(name+":0") && do(name+":1") && do(name+":2")
}

func main() {
	ms, err := strconv.Atoi(os.Getenv("LOCK_TTL_MS"))
	if err != nil {
		log.Fatal(err)
	}
	ttl = time.Duration(ms) * time.Millisecond
	lock, lines := locks[os.Args[1]], bufio.NewScanner(os.Stdin)

	fmt.Println("ready")
	lines.Scan()
	until := time.Now().Add(ttl)
	for !lock.try() {
		time.Sleep(ttl / 20)
		until = time.Now().Add(ttl)
	}
	fmt.Printf("acquired until=%d\n", until.UnixMilli())
	lines.Scan()
	lock.release()
	fmt.Println("released")
}
