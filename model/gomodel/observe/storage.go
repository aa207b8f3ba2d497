package observe

import "fmt"

// A resourceSet has a bit for each resource.
type resourceSet uint8

func (o *Observer) requireResource(resource int) {
	if resource < 0 || resource >= int(o.resources) {
		panic(fmt.Sprintf("observe: there is no resource %d, because Setup.Resources is %d and the first is 0", resource, o.resources))
	}
}

// Stamp returns the stamp for a value that client c's job computes now. Keep it with the value if
// that is sent later, as from a queue.
func (o *Observer) Stamp(c int) Stamp { return o.clientAt(c).stamp }

// Read reports that a resource serves a read, on which client c's later writes to it depend,
// until its next read or [Observer.End]. The [Setup] must have Reads.
func (o *Observer) Read(c, resource int) {
	if !o.judgesReads {
		panic("observe: a model that calls Read needs Reads: true in its Setup")
	}
	o.requireResource(resource)
	o.clientAt(c).stamp.read[resource] = current + o.writes[resource].count
	o.wasRead |= 1 << resource
}

// unlockedWrite is the value of a panic that a check reports as a violation, and not as an error.
// Unlike a flag in the observer, it ends the step whichever properties are selected.
type unlockedWrite struct{}

// FailedAssertion marks the panic for the checker.
func (unlockedWrite) FailedAssertion() {}

func (unlockedWrite) Error() string {
	return "observe: a write without the lock; if its client has the lock, call Grant, and take the Stamp when the job computes the value"
}

// Accept reports that a resource accepts a write. If its stamp is from outside a job, the step ends
// there, and violates no-write-without-lock.
func (o *Observer) Accept(write Stamp, resource int) {
	if write.turn == 0 {
		panic(unlockedWrite{})
	}
	o.requireResource(resource)
	previous := o.lastWriter[resource]
	o.stale = o.stale || write.turn < previous
	for other, turn := range o.lastWriter[:o.resources] {
		o.crossedResources = o.crossedResources || other != resource && write.turn < turn
	}
	o.replaced = o.replaced || previous != 0 && write.turn > previous
	o.lastWriter[resource] = write.turn

	if o.judgesReads {
		o.lostUpdate = o.lostUpdate || o.missedWrite(write, resource)
		if write.read[resource] != unread {
			o.wroteAfterRead |= 1 << resource
		}
		o.writes[resource].add(write.turn)
	}
}

// Reject reports that storage rejects a request.
func (o *Observer) Reject(request Stamp) {
	fromHolder := o.count(func(c client) bool { return c.leased && c.stamp.turn == request.turn }) > 0
	o.lockedOut = o.lockedOut || fromHolder
}

// Stale reports whether an old holder has overwritten a newer holder's data. It is for a model that
// declares its own properties instead of calling [Judge].
func (o *Observer) Stale() bool { return o.stale }

// LastWriter returns the number of the grant under which a resource's last accepted write was sent,
// or 0 if there was none. The first grant has the number 1.
func (o *Observer) LastWriter(resource int) int {
	o.requireResource(resource)
	return int(o.lastWriter[resource])
}
