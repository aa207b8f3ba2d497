package words

import "strings"

// Names in the observer of the short models, which are the same in Murphi and in Go.
const (
	// WriteWithoutLock is the assertion that each accepted write comes from a job.
	WriteWithoutLock = "no-write-without-lock"
	// ReleaseFrees is the assertion with which each starter's release ends. In Go it is an invariant.
	ReleaseFrees = "release-frees"
	// CrossResource is the invariant that orders the writes to different resources.
	CrossResource = "no-cross-resource-stale-write"
)

// IsWriteWithoutLock reports whether an assertion is [WriteWithoutLock], which gets a suffix if the
// model has a property of its own by that name.
func IsWriteWithoutLock(assertion string) bool {
	return strings.TrimSuffix(assertion, "-library") == WriteWithoutLock
}

// IdleRelease describes [ReleaseFrees]. [PropertyOf] does not know it, because a failed assertion ends
// its run, and so may hide lost data.
func IdleRelease() Property {
	return Property{
		Holds: "a release frees the lock",
		Fails: "a release can leave the lock held",
		Harm:  "make a release fail",
	}
}

// UnlockedWrite describes [WriteWithoutLock]. [PropertyOf] does not know it, because it is no lesser harm.
func UnlockedWrite() Property {
	return Property{
		Holds: "no client writes without the lock",
		Fails: "a client can write without the lock",
		Harm:  "cause a write without the lock",
	}
}
