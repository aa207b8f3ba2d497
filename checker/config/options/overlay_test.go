package options

import "testing"

func TestPatches(t *testing.T) {
	const containers, doubted, read = "/spec/template/spec/containers", "?b.yml: | the patch may remove or replace", "--lease-duration 70s"
	base := deployment("a", "{name: proxy, args: [--v=1]}, {name: m, image: i, args: [--v=1, --leader-elect, --lease-duration, 70s]}")
	op := func(op, path string) string { return "- {op: " + op + ", path: " + containers + path + ", value: x}\n" }
	for patch, want := range map[string]string{
		op("replace", "/1/args"):                      doubted,
		op("add", "/1/args"):                          doubted,
		op("remove", "/1"):                            doubted,
		op("remove", "/1/args/1"):                     doubted,
		op("remove", "/1/args/2"):                     doubted,
		op("replace", "/1/args/3"):                    doubted,
		op("remove", "/0") + op("replace", "/0/args"): doubted,
		"- {op: move, from: " + containers + "/1/args, path: /spec/unused}": doubted,
		"patches:\n- patch: |\n    " + op("remove", "/1/args"):              doubted,

		op("replace", "/1/image"):                 read,
		op("remove", "/1/args/0"):                 doubted, // another patch may have moved the items
		op("add", "/1/args/-") + op("test", "/1"): read,
		op("add", "/1/args/2"):                    read,

		deployment("a", "{name: m, $patch: replace, image: j}"):                                     doubted,
		deployment("a", "{name: m, $patch: delete}"):                                                doubted,
		deployment("a", "{$patch: replace}, {name: n}"):                                             doubted,
		deployment("a", "") + "$patch: delete":                                                      doubted,
		deployment("any", "{name: m, args: [--leader-elect]}"):                                      doubted,
		"patches:\n- patch: |\n    spec: {template: {spec: {containers: [{name: m, args: []}]}}}\n": doubted,
		deployment("b", "{name: m, $patch: delete}"):                                                read,
		deployment("a", "{name: proxy, $patch: delete}"):                                            read,
		deployment("b", "{name: m, image: j, args: [--v=2]}"):                                       read,

		deployment("a", "{name: m, args: [--lease-duration=70s]}"):                 "?b.yml:4: the patch may remove or replace a.yml:4: leader-elect true | \n--lease-duration 70s;",
		deployment("a", "{name: m, args: [--v=2]}"):                                "?b.yml:4: the patch may remove or replace a.yml:4: leader-elect true | \n--lease-duration 70s;",
		deployment("a", "{name: m, args: [--leader-elect, --lease-duration=70s]}"): read,
	} {
		two("k8s-lease", ".yml", base, patch, want).check(t)
	}
}

func TestOverlayDoesNotLoseSilently(t *testing.T) {
	const k8s, base = "k8s-lease", "api: {election: {leaseDuration: 70s}}\nweb: {election: {leaseDuration: 30s}}\n"
	selected := func(overlay, want string) scenario {
		return scenario{k8s, map[string]string{"a.yml": base, "b.yml": overlay}, "a.yml#api.election b.yml#api.election", want}
	}
	for _, s := range []scenario{
		two(k8s, ".yml", "leaseDuration: 70s", "env: {SHOP_LEASE_DURATION: 20s}", "--lease-duration 20s / --lease-duration 70s"),
		two(k8s, ".yml", "leaseDuration: 70s\nshopLeaseDuration: 70s", "shopLeaseDuration: 20s", "--lease-duration 20s / --lease-duration 70s"),
		two(k8s, ".yml", "e: {retryPeriod: 4s}", "shopLeaseDuration: 20s", "--retry-period 4s / --lease-duration 20s / --lease-duration 20s --retry-period 4s"),
		two(k8s, ".yml", "e: {retryPeriod: 4s}\nprobeRetryPeriod: 9s", "probeRetryPeriod: 1s", "--retry-period 4s / --retry-period 1s"),

		two(k8s, ".yml", "api: {leaseDuration: 70s}\nweb: {args: [--leader-elect]}", "web: {args: []}", "?b.yml:1: args drops leader-elect of a.yml:2, without which there may be no lock | \n--lease-duration 70s; | --config 'a.yml#not:web'"),

		selected("api: {extraArgs: [--lease-duration=20s]}", "--lease-duration 70s | left out: a.yml:2: leaseDuration 30s and b.yml:1: lease-duration 20s"),
		selected("api: {extraArgs: [--retry-period=9s]}", "--lease-duration 70s | left out: a.yml:2: leaseDuration 30s and b.yml:1: retry-period 9s"),
		selected("api: {extraArgs: [--lease-duration=70s]}", "--lease-duration 70s"),
		selected("extraArgs: [--lease-duration=20s]", "--lease-duration 70s | left out: a.yml:2: leaseDuration 30s and b.yml:1: lease-duration 20s"),
		selected("web: {election: {leaseDuration: 20s}}", "--lease-duration 70s"),
	} {
		s.check(t)
	}
}

func TestOverlayThatChangesNothingIsAccepted(t *testing.T) {
	const k8s, lease, orDefault = "k8s-lease", "--lease-duration 70s", "default / --lease-duration 70s"
	selected := func(overlay, want string) scenario {
		return one(k8s, "a.yml#api.election", "api: {election: {leaseDuration: 70s}}", want).and("b.yml#api.election", overlay)
	}
	const elected = "e: {leaseDuration: 70s}\nargs: [--leader-elect]"
	checkAll(t,
		selected("api: {extraArgs: [--leader-elect]}", lease),
		selected("api: {extraArgs: [--leader-elect=false]}", "--lease-duration 70s | left out: b.yml:1: leader-elect"),
		selected("api: {extraArgs: [--lease-duration=20s]}", lease).with("--lease-duration=70s"),
		selected("api: {leaseDuration: null}", lease+" | !outside"),
		selected("web: {extraArgs: [--retry-period=9s]}", lease),
		one(k8s, "a.yml#api.election", "api: {election: {leaseDuration: 70s}, extraArgs: [--lease-duration=20s]}", lease),
		two(k8s, ".yml", "e: {leaseDuration: 60s}", "e:", lease).with("--lease-duration=70s"),
		two(k8s, ".yml", "args: [--lease-duration=60s]", "args:", " | so the default applies"),
		two(k8s, ".yml", elected, "args: []", "?b.yml:1: args drops leader-elect of a.yml:2, without which there may be no lock | \n--lease-duration 70s; | --config 'a.yml#not:args'"),
		two(k8s, ".yml", elected, "args: []", orDefault).with("--leader-elect=true"),
		two(k8s, ".yml", "e: {leaseDuration: 70s}\nargs: [--leader-elect=false]", "args: []", orDefault),
		two(k8s, ".yml", "e: {leaseDuration: 70s}", "e: {retryPeriod: null}", lease),
		two(k8s, ".yml", "e: {leaseDuration: 70s}", "e: {leaseDuration: {a: 1}}", lease),
		one(k8s, "a.yml", "leaseDuration: 70s", "--lease-duration 9s / --lease-duration 70s").and("b.sh", "leaseDuration=9s"),
		two(k8s, ".yml", elected, "args: []\nenv: {LEADER_ELECT: true}", "?b.yml:1: args drops leader-elect"),
		two(k8s, ".yml", "leaseDuration: 70s\nweb: {args: [--leader-elect]}", "web: {args: []}", "?b.yml:1: args drops leader-elect of a.yml:2, without which there may be no lock | \n--lease-duration 70s; | --config 'a.yml#not:web'"),
		two(k8s, ".yml", "global: {leaseDuration: 70s}\nweb: {args: [--leader-elect]}", "web: {args: []}", "?b.yml:1: args drops leader-elect of a.yml:2, without which there may be no lock | \n--lease-duration 70s; | --config 'a.yml#not:web'"),
		two(k8s, ".yml", "api: {leaderElect: true}\nweb: {args: [--leader-elect, --lease-duration=70s]}", "web: {args: []}", "b.yml:1: args drops leader-elect"),
		two(k8s, ".yml", deployment("a", "{name: m, args: [--leader-elect]}, {name: n, args: [--lease-duration=70s]}"), deployment("a", "{name: m, args: []}"), "?b.yml:4: the patch may remove"),
		two(k8s, ".yml", "args: [--lease-duration=60s]", "args: '{{ .a }}'", " | is dropped"),
		two(k8s, ".yml", "e: {args: [--lease-duration=60s]}", "e:", "b.yml:1: e is empty"),
		two(k8s, ".yml", "e.args: [--lease-duration=70s]", "e: {args: []}", lease),
		two(k8s, ".yml", "args: [--lease-duration=70s]", "port: 1\n---\nspring.profiles: dev\nargs: []", "default / --lease-duration 70s"),
		one(k8s, "a.yml", "args: [--lease-duration=70s]", lease).and("b.sh", "args=1"),
		one(k8s, "a.yml", "leaseDuration: null\nretryPeriod: 1s", "a.yml:1: leaseDuration: want a duration"),
		selected("api: {env: {OLD_LEASE_DURATION: 20s}}", lease+" | left out: b.yml:1: OLD_LEASE_DURATION 20s"),
		one(k8s, "a.yml#e", "e: {leaseDuration: 70s}", lease+" | !caveat: b.yml").and("b.yml#e", "args: [--lease-duration=20s]").and("c.yml", "args: []"),
		two(k8s, ".yml", deployment("a", "{name: m, command: [run, --lease-duration=70s]}"), deployment("any", "{name: m, command: [run]}"), "?b.yml:4: the patch may"),
		two(k8s, ".yml", deployment("a", "{name: m, args: [--lease-duration=70s]}"), deployment("b", "{name: m, args: []}")+"selector: {}", lease),
		two(k8s, ".yml", deployment("a", "{name: m, args: [--lease-duration=70s]}"), "- {path: /spec}\n- {op: remove}\n- {$patch: merge}", lease),
		one(k8s, "a.yml", "e: {leaseDuration: 70s}\nquarkus: {a: 1}", "--lease-duration 9s").and("b.yml", "quarkus: {a: 1}\ne.leaseDuration: 9s"),
		one(k8s, "a.yml", "e: {leaseDuration: 70s}", "--lease-duration 9s / --lease-duration 70s").and("values.yml", "spring: {a: 1}\ne: {lease-duration: 9s}"),
		one(k8s, "a.yml", "e: {leaseDuration: 70s}", "--lease-duration 9s / --lease-duration 70s").and("application.yml", "quarkus: {a: 1}\ne: {lease-duration: 9s}"),
		one(k8s, "a.yml", "a: {leaseDuration: 70s}\na: {}\nb: {leaseDuration: 70s}", "a.yml:1: | YAML parsers differ"),
		one(k8s, "a.yml", "a: {leaseDuration: 70s}\na: {}\n---\na: {leaseDuration: 70s}", "a.yml:1: | YAML parsers differ"),
	)
}
