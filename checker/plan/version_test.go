package plan

import (
	"runtime/debug"
	"testing"
)

func TestFromBuild(t *testing.T) {
	own := func(v string) debug.BuildInfo {
		return debug.BuildInfo{Main: debug.Module{Path: "lockcheck", Version: v}}
	}
	for want, info := range map[string]debug.BuildInfo{
		"1.2.3":       own("v1.2.3"),
		comingRelease: own("(devel)"),
		comingRelease + "+20261130200452.80b6470aaaaa.dirty": own("v0.0.0-20261130200452-80b6470aaaaa+dirty"),
		"7.1.0": {
			Main: debug.Module{Path: "service", Version: "v9.0.0"},
			Deps: []*debug.Module{{Path: "lockcheck", Version: "v0.2.0", Replace: &debug.Module{Version: "v7.1.0"}}},
		},
	} {
		if got := fromBuild(&info); got != want {
			t.Errorf("got version %q, want %q", got, want)
		}
	}
}
