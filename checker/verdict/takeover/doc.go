// Package takeover searches the rules of a user's model for how long a crash can block its lock.
package takeover
