package observe

import "fmt"

// A version is what a job has read of a resource: one more than the turn of its last writer.
// A count of the writes would make the states infinite.
type version uint8

const (
	unread   version = 0
	outdated version = 255 // another job has written since
)

func (o *Observer) versionOf(resource int) version {
	if resource < 0 || resource >= maxResources {
		panic(fmt.Sprintf("observe: there is no resource %d; number them from 0 to %d", resource, maxResources-1))
	}
	return version(o.lastWriter[resource] + 1)
}

// Stamp returns the stamp for a request that client c sends now.
func (o *Observer) Stamp(c int) Stamp { return o.clientAt(c).job }

// Read reports that a resource serves a read, on which client c's later writes to it depend.
// The [Setup] must have Reads.
func (o *Observer) Read(c, resource int) {
	if !o.judgesReads {
		panic("observe: a model that calls Read needs Reads: true in its Setup")
	}
	current := o.versionOf(resource)
	o.clientAt(c).job.read[resource] = current
}

// Accept reports that a resource accepts a write.
func (o *Observer) Accept(write Stamp, resource int) {
	if write.turn == 0 {
		panic("observe: this write belongs to no job: take its Stamp when it is sent, after Grant and before End")
	}
	current := o.versionOf(resource)
	previous := o.lastWriter[resource]
	o.stale = o.stale || write.turn < previous
	o.replaced = o.replaced || previous != 0 && write.turn > previous
	o.lastWriter[resource] = write.turn

	// A holder's second write leaves the version as it is, so tell the other readers of it. Their
	// writes may be on the way already, which is why the sender's own record counts too.
	missedWrite := write.read[resource] != current
	for c := range o.clients {
		job := &o.client[c].job
		if job.turn == write.turn {
			missedWrite = missedWrite || job.read[resource] == outdated
		} else if job.read[resource] != unread {
			job.read[resource] = outdated
		}
	}

	if write.read[resource] != unread {
		followsOwnWrite := write.turn == previous
		o.lostUpdate = o.lostUpdate || missedWrite && !followsOwnWrite
		o.wroteAfterRead = true
	}
}

// Reject reports that storage rejects a request.
func (o *Observer) Reject(request Stamp) {
	fromHolder := o.count(func(c client) bool { return c.leased && c.job.turn == request.turn }) > 0
	o.lockedOut = o.lockedOut || fromHolder
}

// Stale reports whether an old holder has overwritten a newer holder's data. It is for a model that
// declares its own properties instead of calling [Judge].
func (o *Observer) Stale() bool { return o.stale }

// LastWriter returns the number of the grant under which a resource's last accepted write was sent,
// or 0 if there was none. The first grant has the number 1.
func (o *Observer) LastWriter(resource int) int { return int(o.versionOf(resource)) - 1 }
