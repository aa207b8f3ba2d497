package verify

import (
	"runtime"
	"testing"
	"testing/fstest"
)

func TestDefaultWorkersFitInMemory(t *testing.T) {
	p, err := FromText("m.murphi", "var x: boolean; startstate begin x := false; end;").Plan(Request{})
	if err != nil {
		t.Fatal(err)
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(32))
	for limits, want := range map[[2]int64]int{{1 << 30, 0}: 32, {64 << 20, 0}: 4, {1 << 20, 0}: 2, {1 << 20, 8}: 8} {
		if got := p.search(within(Limits{Memory: limits[0], Workers: limits[1]})).options().Workers; got != want {
			t.Errorf("memory and workers %v: got %d workers, want %d", limits, got, want)
		}
	}
}

func TestTotalMemoryIsTheLeastLimit(t *testing.T) {
	const (
		machine     = 8 << 10
		own         = "proc/self/cgroup"
		v2, v1      = "sys/fs/cgroup/", "sys/fs/cgroup/memory/"
		unlimitedV1 = "9223372036854771712"
	)
	type files = map[string]string
	for name, tt := range map[string]struct {
		files files
		want  int64
	}{
		"no cgroups":         {nil, machine},
		"only the top":       {files{v2 + "memory.max": "100"}, 100},
		"v2, container":      {files{own: "0::/", v2 + "memory.max": "100"}, 100},
		"v2, own":            {files{own: "0::/a/b:c", v2 + "a/memory.max": "200", v2 + "a/b:c/memory.max": "100"}, 100},
		"v2, ancestor":       {files{own: "0::/a/b/c", v2 + "a/memory.max": "100", v2 + "a/b/memory.max": "max", v2 + "a/b/c/memory.max": "200"}, 100},
		"v2, relatives":      {files{own: "0::/a", v2 + "a/memory.max": "max", v2 + "a/b/memory.max": "100", v2 + "b/memory.max": "100"}, machine},
		"above the machine":  {files{own: "0::/", v2 + "memory.max": "9000"}, machine},
		"v1, own":            {files{own: "5:cpu:/b\n4:blkio,memory:/a\n0::/b", v1 + "a/memory.limit_in_bytes": "200", v1 + "b/memory.limit_in_bytes": "100"}, 200},
		"v1, ancestor":       {files{own: "4:memory:/a/b", v1 + "a/memory.limit_in_bytes": "100", v1 + "a/b/memory.limit_in_bytes": unlimitedV1}, 100},
		"v1, container":      {files{own: "4:memory:/docker/id", v1 + "memory.limit_in_bytes": "100"}, 100},
		"v1, in a container": {files{own: "4:memory:/docker/id/a", v1 + "memory.limit_in_bytes": "200", v1 + "a/memory.limit_in_bytes": "100"}, 100},
		"unknown machine":    {files{"proc/meminfo": "", v2 + "memory.max": "100"}, 100},
		"nothing known":      {files{"proc/meminfo": "", v1 + "memory.limit_in_bytes": unlimitedV1}, 0},
	} {
		root := fstest.MapFS{"proc/meminfo": {Data: []byte("MemTotal:       8 kB\nMemFree:        1 kB\n")}}
		for file, text := range tt.files {
			root[file] = &fstest.MapFile{Data: []byte(text + "\n")}
		}
		if got := totalMemory(root); got != tt.want {
			t.Errorf("%s: got %d bytes, want %d", name, got, tt.want)
		}
	}
}
