// Package takeover searches the rules of a user's model for how long a crash can block its lock.
//
// Any one client, the victim, may crash at any time, which starts a clock. The victim is then down until it
// restarts, which it may do at any time or never. While it is down it takes none of its own steps, and
// nothing else is switched off. The clock stops when its old hold is over, and a client that is up, a rival,
// both holds and believes. If that is so at the crash already, the clock starts only when it no longer is,
// because a dead waiter may block the lock when its turn comes.
//
// A step without an upper bound may never come, so some run is always late. Two searches therefore hurry
// such steps, and each errs in one direction only:
//
//   - [Rival.Within] hurries those that a rival surely takes. It can show a takeover to be in time.
//   - [Rival.SlowRun] hurries all of them. It can show that a late takeover is the lock's fault.
//
// If neither succeeds, the takeover is undecided, and a gap says what to change in the model.
//
// A gap is a reason why complete searches do not answer the request.
package takeover
