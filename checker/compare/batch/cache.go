package batch

import (
	"encoding/json"
	"sync/atomic"

	"lockcheck/checker/compare/internal/filecache"
	"lockcheck/checker/plan"
	"lockcheck/checker/verdict"
)

// A Cache holds the results of earlier runs of the same build. A cached
// counterexample is replayed by the interpreter before it is used.
type Cache struct {
	store         *filecache.Store
	build         string
	lookups, hits atomic.Int64
}

// OpenCache returns the cache in dir for the program that build identifies.
func OpenCache(dir, build string) *Cache {
	return &Cache{store: filecache.Open(dir, 256<<20), build: build + "\n"}
}

// Stats returns how many results were found, and how many were looked for.
func (c *Cache) Stats() (hits, lookups int64) { return c.hits.Load(), c.lookups.Load() }

// Close evicts old entries and returns the first error in storing a result.
func (c *Cache) Close() error {
	c.store.Trim()
	return c.store.Err()
}

// get returns the cached verdict of p, if there is one that replays.
func (c *Cache) get(key string, p *plan.Plan) (_ verdict.Final, isFound bool) {
	if c == nil {
		return verdict.Final{}, false
	}
	c.lookups.Add(1)
	var record verdict.Record
	if !c.load(key, &record) {
		return verdict.Final{}, false
	}
	final, err := record.Restore(p)
	if err != nil {
		return verdict.Final{}, false
	}
	c.hits.Add(1)
	return final, true
}

func (c *Cache) has(key string) bool {
	if c == nil {
		return false
	}
	_, found := c.store.Get(c.build + key)
	return found
}

func (c *Cache) put(key string, value any) {
	if c == nil {
		return
	}
	if text, err := json.Marshal(value); err == nil {
		c.store.Put(c.build+key, text)
	}
}

// load decodes a cached value, and reports whether there is a valid one.
func (c *Cache) load(key string, value any) bool {
	if c == nil {
		return false
	}
	text, found := c.store.Get(c.build + key)
	return found && json.Unmarshal(text, value) == nil
}
