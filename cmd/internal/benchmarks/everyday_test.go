package bench_test

import (
	"os/exec"
	"testing"
)

// BenchmarkEveryday measures the README's slowest commands, and checks with many faults. The goal is two
// CPU seconds for each.
func BenchmarkEveryday(b *testing.B) {
	binary := binaryToMeasure(b)
	b.Chdir(b.TempDir())
	if out, err := exec.CommandContext(b.Context(), binary, "init", "--model", "mine.murphi").CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	for _, args := range []string{
		"compare redis redlock etcd zookeeper --job-time 20s --pause 8s --max-failover 60s",
		"compare ttl ttl-fencing redlock zkqueue zkqueue-fencing",
		"compare zkqueue-fencing --timing bounded",
		"init mine.murphi,zkqueue --fencing --force",
		"check ttl-fencing --timing bounded --faults all",
		"check redlock --faults all",
	} {
		b.Run(args, func(b *testing.B) {
			benchmarkCommand(b, binary, command{args: args, status: anyVerdict, emptyCache: true})
		})
	}
}
