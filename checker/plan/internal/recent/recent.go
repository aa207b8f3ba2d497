// Package recent keeps the most recently used of some values that are expensive to compute.
//
// Ristretto does not suit this job. Once it is full, it refuses a new entry until that is more popular than
// an old one, and a table uses each model heavily and then never again.
package recent

import (
	"container/list"
	"sync"
)

// Discard is the size of a value that must not be kept, such as a failure.
const Discard = -1

// entryBytes is the size of an entry without its value.
const entryBytes = 512

// A Cache drops its least recently used values when they exceed its capacity. It is safe for concurrent use.
type Cache struct {
	capacity int64

	mu      sync.Mutex
	byKey   map[any]*list.Element
	entries list.List // of *entry, the most recent first
	bytes   int64
}

type entry struct {
	key   any
	bytes int64 // guarded by the cache

	computing sync.Mutex
	value     any
	isKnown   bool
}

// New returns an empty cache for values of about that many bytes.
func New(capacity int64) *Cache {
	return &Cache{capacity: capacity, byKey: map[any]*list.Element{}}
}

// Get returns the value of a comparable key. If the cache lacks it, Get calls compute, which also returns
// its size in bytes. Concurrent callers with the same key wait for that.
func Get[V any](c *Cache, key any, compute func() (V, int64)) V {
	e := c.use(key)
	e.computing.Lock()
	defer e.computing.Unlock()
	if e.isKnown {
		return e.value.(V)
	}

	value, bytes := compute()
	if bytes != Discard {
		e.value, e.isKnown = value, true
		c.grow(e, bytes)
	}
	return value
}

// Find returns the value of a key, and whether the cache has it.
func Find[V any](c *Cache, key any) (value V, isKnown bool) {
	isKnown = true
	value = Get(c, key, func() (V, int64) {
		isKnown = false
		return value, Discard
	})
	return value, isKnown
}

// use returns the entry of a key, and makes it the most recent.
func (c *Cache) use(key any) *entry {
	c.mu.Lock()
	defer c.mu.Unlock()
	if element, exists := c.byKey[key]; exists {
		c.entries.MoveToFront(element)
		return element.Value.(*entry)
	}

	e := &entry{key: key, bytes: entryBytes}
	c.byKey[key] = c.entries.PushFront(e)
	c.bytes += e.bytes
	c.evict()
	return e
}

// grow counts the value of an entry, unless that was evicted in the meantime.
func (c *Cache) grow(e *entry, bytes int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if element := c.byKey[e.key]; element != nil && element.Value == e {
		e.bytes += bytes
		c.bytes += bytes
		c.evict()
	}
}

func (c *Cache) evict() {
	for c.bytes > c.capacity {
		oldest := c.entries.Remove(c.entries.Back()).(*entry)
		delete(c.byKey, oldest.key)
		c.bytes -= oldest.bytes
	}
}
