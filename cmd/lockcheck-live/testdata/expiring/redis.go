package main

import (
	"context"
	"os"

	"github.com/redis/go-redis/v9"
)

type redisStore struct{ db *redis.Client }

var ctx = context.Background()

func connectRedis() store {
	return redisStore{redis.NewClient(&redis.Options{Addr: os.Getenv("LOCK_ADDR"), MaxRetries: -1, ReadTimeout: ttl / 3})}
}

// put creates the record, or with force overwrites it.
func (s redisStore) put(record string, force bool) bool {
	const script = `return (ARGV[2] == '1' or not redis.call('GET', KEYS[1])) and redis.call('SET', KEYS[1], ARGV[1])`
	return s.db.Eval(ctx, script, []string{name}, record, force).Err() == nil
}

// create differs from an overwrite only by NX, or by a flag.
func (s redisStore) create(record string) bool {
	if *takeover == "force" {
		return s.put(record, false)
	}
	return s.db.Do(ctx, "SET", name, record, "NX").Err() == nil
}

func (s redisStore) read() string { return s.db.Get(ctx, name).Val() }

func (s redisStore) remove(record string) bool {
	const script = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1])`
	return s.db.Eval(ctx, script, []string{name}, record).Err() == nil
}

func (s redisStore) overwrite(record string) bool { return s.db.Set(ctx, name, record, 0).Err() == nil }

// replace is correct only by default.
func (s redisStore) replace(old, record string) bool {
	switch *takeover {
	case "overwrite":
		return s.overwrite(record)
	case "getset": // only one waiter wins, but the loser replaces the winner's record
		return s.db.Do(ctx, "GETSET", name, record).Val() == old
	case "force":
		return s.put(record, true)
	case "delete": // the next attempt acquires
		s.db.Del(ctx, name)
		return false
	case "assume-free":
		if !s.remove(old) {
			return false
		}
		s.create(record)
		return true
	}
	return s.remove(old) && s.create(record)
}
