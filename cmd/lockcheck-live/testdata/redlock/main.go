// Command redlock is a Redlock for lockcheck-live test. It is correct unless -bug plants
// one of the bugs that its code names.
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
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
)

var (
	bug      = flag.String("bug", "", "the bug to plant")
	parallel = flag.Bool("parallel", false, "ask all nodes at once, not one after another")

	ctx      = context.Background()
	name, id = os.Getenv("LOCK_NAME"), ""
	ttl      time.Duration
	nodes    []*redis.Client
)

const (
	acquireScript = `return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) and 1 or 0`
	renewScript   = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('PEXPIRE', KEYS[1], ARGV[2]) or 0`
	releaseScript = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`
	deleteScript  = `return redis.call('DEL', KEYS[1])`
)

// tally counts the nodes' responses to one request.
type tally struct{ yes, timeouts, errors int }

func ask(script string) (t tally) {
	var mu sync.Mutex
	var calls sync.WaitGroup
	for _, node := range nodes {
		calls.Go(func() {
			done, err := node.Eval(ctx, script, []string{name}, id, ttl.Milliseconds()).Int()
			mu.Lock()
			defer mu.Unlock()
			switch {
			case errors.Is(err, os.ErrDeadlineExceeded):
				t.timeouts++
			case err != nil:
				t.errors++
			default:
				t.yes += done
			}
		})
		if !*parallel {
			calls.Wait()
		}
	}
	calls.Wait()
	return t
}

func isMajority(votes int) bool { return votes > len(nodes)/2 }

// deadline returns the end of a lease that is requested now.
func deadline() time.Time {
	if *bug == "drift-is-added" {
		return time.Now().Add(ttl + ttl/100 + 2*time.Millisecond)
	}
	return time.Now().Add(ttl)
}

func acquire() time.Time {
	for earlierVotes := 0; ; time.Sleep(ttl/40 + mathrand.N(ttl/20)) {
		if id == "" || *bug != "cleanup-in-background" && *bug != "old-key-counts-as-vote" {
			id = rand.Text()
		}
		until, script := deadline(), acquireScript
		if *bug == "old-key-counts-as-vote" {
			script = `if redis.call('GET', KEYS[1]) == ARGV[1] then return 1 end ` + script
		}
		t := ask(script)
		won := isMajority(t.yes)
		switch *bug {
		case "timeout-counts-as-vote":
			won = isMajority(t.yes + t.timeouts)
		case "error-counts-as-vote":
			won = isMajority(t.yes + t.errors)
		case "quorum-rounded-down":
			won = t.yes >= len(nodes)/2
		case "quorum-of-reachable-nodes":
			won = t.yes > (len(nodes)-t.errors-t.timeouts)/2
		case "votes-of-earlier-attempts":
			earlierVotes += t.yes
			won = isMajority(earlierVotes)
		case "error-fails-attempt":
			won = won && t.errors == 0
		case "validity-ignores-time-taken":
			until = time.Now().Add(ttl)
		}
		if won && time.Until(until) > ttl/10 {
			return until
		}
		if *bug == "cleanup-after-error-does-not-compare" && t.errors+t.timeouts > 0 {
			ask(deleteScript)
		} else if *bug == "cleanup-in-background" {
			go ask(releaseScript)
		} else {
			ask(releaseScript)
		}
	}
}

// renew returns the new validity, or the zero time if the lock is lost.
func renew() time.Time {
	until, script := deadline(), renewScript
	switch *bug {
	case "renewal-sets-missing-keys":
		script = `redis.call('SET', KEYS[1], ARGV[1], 'NX') ` + renewScript
	case "renewal-rounds-ttl-down":
		script = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('EXPIRE', KEYS[1], math.floor(ARGV[2] / 1000)) or 0`
	}
	t := ask(script)
	if *bug == "renewal-cleans-up-after-error" && t.errors+t.timeouts > 0 {
		ask(releaseScript)
	}
	if isMajority(t.yes) || *bug == "renewal-needs-one-node" && t.yes > 0 {
		return until
	}
	return time.Time{}
}

func main() {
	flag.Parse()
	logging.Disable()
	var err error
	if ttl, err = time.ParseDuration(os.Getenv("LOCK_TTL_MS") + "ms"); err != nil {
		log.Fatal(err)
	}
	for addr := range strings.SplitSeq(os.Getenv("LOCK_ADDRS"), ",") {
		nodes = append(nodes, redis.NewClient(&redis.Options{Addr: addr, MaxRetries: -1, ReadTimeout: ttl / 5}))
	}
	lines := bufio.NewScanner(os.Stdin)
	fmt.Println("ready renew")
	lines.Scan()
	fmt.Printf("acquired until=%d\n", acquire().UnixMilli())
	for lines.Scan() && lines.Text() == "renew" {
		if until := renew(); until.IsZero() {
			fmt.Println("lost")
		} else {
			fmt.Printf("renewed until=%d\n", until.UnixMilli())
		}
	}
	if *bug == "release-does-not-compare" {
		ask(deleteScript)
	} else {
		ask(releaseScript)
	}
	fmt.Println("released")
}
