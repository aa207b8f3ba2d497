// Package releasecheck has only tests. They build the last release from git, run the commands and
// Go programs of its manual and generated requests, and require the same outcomes of today's code.
// They also require the Go names that its manual promises.
//
// Fixed samples miss most requests. So each core lock and etcd gets an untimed and a timed request, and
// more are drawn with up to five settings; -requests says how many. For each, the release writes recordings,
// copies of the model and a baseline, and today's program must give the same exit statuses. A timed request
// is tried on both sides of its limit.
package releasecheck
