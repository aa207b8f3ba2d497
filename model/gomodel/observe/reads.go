package observe

import (
	"reflect"
	"unsafe"
)

// An update is lost if another job writes between a job's read and its write. So each stamp in the
// state says whether its read is still current:
//
//  1. A reads. The read in its stamp is current.
//  2. B writes. After that step, the read is outdated in every stamp of another job, such as A's.
//  3. A writes. Its stamp is outdated, so it overwrites an update that it never read.
//
// If A itself had written in step 2, its read would have stayed current.
//
// One step may report several reads and writes, and the observer cannot reach the model's stamps
// until it ends. So within a step it counts the writes, and a read records that count.

// A version is what a job has read of a resource.
type version uint8

const (
	unread   version = iota
	outdated         // another job has written since
	current          // within a step, plus the number of that step's writes before the read
)

func (v version) String() string {
	return [...]string{"unread", "outdated", "current"}[min(v, current)]
}

// stepWrites counts the writes to one resource in the present step. It is zero between steps.
type stepWrites struct {
	count     version
	lastJob   uint8   // the turn of the last write
	beforeJob version // the count after the last write of any other job
}

func (w *stepWrites) add(job uint8) {
	if job != w.lastJob {
		w.lastJob = job
		w.beforeJob = w.count
	}
	w.count++
}

// missedWrite reports whether another job has written a resource since a stamp's read of it.
func (o *Observer) missedWrite(s Stamp, resource int) bool {
	writes := o.writes[resource]
	needed := current + writes.count
	if s.turn == writes.lastJob { // a job knows what it has written itself
		needed = current + writes.beforeJob
	}
	return s.read[resource] != unread && s.read[resource] < needed
}

// refreshReads lets the current reads of a stamp include its job's own writes in this step.
func (o *Observer) refreshReads(s *Stamp) {
	for resource, read := range s.read {
		if read != unread && !o.missedWrite(*s, resource) {
			s.read[resource] = current + o.writes[resource].count
		}
	}
}

// settle reduces each read of a stamp to outdated or current.
func (o *Observer) settle(s *Stamp) {
	for resource, read := range s.read {
		if o.missedWrite(*s, resource) {
			s.read[resource] = outdated
		} else if read != unread {
			s.read[resource] = current
		}
	}
}

// settleReads returns the function that ends each step of a model with reads.
func settleReads[S any]() func(*S) {
	observers := offsetsOf[Observer](reflect.TypeFor[S](), 0)
	stamps := offsetsOf[Stamp](reflect.TypeFor[S](), 0)
	if len(observers) != 1 {
		panic("observe: with Setup.Reads, the state must hold exactly one Observer")
	}

	// Reflection cannot set the unexported fields in which a model may keep its stamps.
	return func(s *S) {
		o := (*Observer)(unsafe.Add(unsafe.Pointer(s), observers[0]))
		if o.writes == [maxResources]stepWrites{} {
			return
		}
		for _, offset := range stamps {
			o.settle((*Stamp)(unsafe.Add(unsafe.Pointer(s), offset)))
		}
		clear(o.writes[:])
	}
}

// offsetsOf locates each T within a value of type t, which itself is at the offset base.
func offsetsOf[T any](t reflect.Type, base uintptr) (offsets []uintptr) {
	switch {
	case t.ConvertibleTo(reflect.TypeFor[T]()): // also a type that the model defines as T
		return []uintptr{base}
	case t.Kind() == reflect.Array:
		for i := range uintptr(t.Len()) {
			offsets = append(offsets, offsetsOf[T](t.Elem(), base+i*t.Elem().Size())...)
		}
	case t.Kind() == reflect.Struct:
		for field := range t.Fields() {
			offsets = append(offsets, offsetsOf[T](field.Type, base+field.Offset)...)
		}
	}
	return offsets
}
