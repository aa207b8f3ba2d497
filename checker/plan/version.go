package plan

import (
	"runtime/debug"
	"strings"
)

// comingRelease is the version of a build without a tag. It is raised right after a release,
// so that the commit which becomes the next one already prints its own number.
const comingRelease = "0.20.0"

// stamped is set by the linker when packages are built.
var stamped string

// buildVersion returns the tag without its "v", or else a version that names the commit.
func buildVersion() string {
	if stamped != "" {
		return fromModule(stamped)
	}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return comingRelease
	}
	return fromBuild(info)
}

// fromBuild also looks at dependencies: lockcheck may be another module's library.
func fromBuild(info *debug.BuildInfo) string {
	for _, m := range append([]*debug.Module{&info.Main}, info.Deps...) {
		if m.Path != "lockcheck" {
			continue
		}
		if m.Replace != nil {
			m = m.Replace
		}
		return fromModule(m.Version)
	}
	return comingRelease
}

// fromModule converts a module version.
func fromModule(v string) string {
	// Go numbers a commit with no tag before it v0.0.0-TIME-COMMIT, which would
	// look older than the last release.
	if commit, ok := strings.CutPrefix(v, "v0.0.0-"); ok {
		return comingRelease + "+" + strings.NewReplacer("-", ".", "+", ".").Replace(commit)
	}
	if tag, ok := strings.CutPrefix(v, "v"); ok {
		return tag
	}
	return comingRelease
}

var (
	// Version is the version of lockcheck.
	Version = buildVersion()
	// Tool identifies lockcheck in results.
	Tool = "lockcheck " + Version
)
