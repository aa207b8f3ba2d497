package options

import "testing"

const leaseModel = `
--! duration HOLD 30s "how long a row lasts" role lease
--! duration BEAT_RENEW HOLD/3 "time between renewals"
--! duration TRAVEL 1s "of a message"
--! duration MAX_PAUSE 5s "of a client"
--! duration MAX_DELAY 5s "of a write"
--! duration WRITE_TIMEOUT never "of a write"
--! duration DRIFT 1% "of a clock"
const DURABLE: false; --! param durable "whether the owner survives a restart"
const NODES: 3; --! param nodes 1..3 "servers"
const SEED: 3; --! param seed 0..1000 "too many to list"
`

func ownModel(model, text, want string) scenario {
	s := one("", "a.yml", text, want)
	s.files[modelFile] = model
	return s
}

func TestSettingsOfUsersModel(t *testing.T) {
	own := func(text, want string) scenario { return ownModel(leaseModel, text, want) }
	const twoLeases = "--! duration A 1s \"a\" role lease\n--! duration B 1s \"b\" role lease\n"
	checkAll(t,
		own("lock: {hold: 9s, travel: 2s}", "--hold 9s --travel 2s | !does not set"),
		own("lock: {drift: 2%, durable: True, nodes: 3}", "--drift 2% --durable true --nodes 3"),
		own("lock: {nodes: 1}", "--nodes 1"),
		own("lock: {nodes: 4}", "a.yml:1: nodes: want 1, 2 or 3"),
		own("lock: {hold: 9s, seed: 5}", "--hold 9s"),
		own("hold: 9s\nwriteTimeout: 2s", "--hold 9s"),
		own("lock: {hold: 9}", "a.yml:1: hold is a number whose unit only your program knows"),
		own("lock: {hold: soon}", "a.yml:1: hold: want a duration with its unit"),
		own("cache: {hold: 9s}", "a.yml: no option found | with --hold"),
		ownModel("--! duration TRAVEL 1s \"a\"\n"+twoLeases, "x: 1", "a.yml: no option found | !with --travel"),
		ownModel("const N: 3;", "x: 1", "a.yml: the model has no durations to read"),

		// A role is a further name, unless it is ambiguous.
		own("lock: {lease: 9s}", "--hold 9s"),
		ownModel(twoLeases, "lease: 9s", "a.yml: no option found"),
		ownModel(leaseModel+`--! duration LEASE 1s "another"`, "lock: {lease: 9s}", "--lease 9s"),
		ownModel(leaseModel+`const LEASE: false; --! param lease "another"`, "lock: {lease: true}", "--lease true"),
	)
}

func TestOtherDurationsBesideUsersSettings(t *testing.T) {
	const refused, assumed = "a.yml:1: | may be meant as ", " | is not a setting of the model. The result assumes that it does not set "
	own := func(text, want string) scenario { return ownModel(leaseModel, text, want) }
	checkAll(t,
		own("lock: {travel: 2s, beatRenew: 1s, keep: 9s}", refused+"hold"),
		own("lock: {hold: 9s, tickMs: 500}", refused+"beat-renew"),
		own("lock: {hold: 9s, beatRenew: 1s, tick: 5s}", "--beat-renew 1s --hold 9s"+assumed+"travel."),
		own("hold: 9s\ntick: 5s", "--hold 9s"+assumed+"beat-renew or travel."),
		own("lock: {hold: 9s, tick: 5s}", "--beat-renew 1s --hold 9s"+assumed+"travel.").with("--beat-renew=1s"),
		own("lock: {hold: 9s, beatRenew: 1s, travel: 1s, tick: 5s}", "--beat-renew 1s --hold 9s --travel 1s | !caveat"),
		own("lock: {hold: 9s, retries: 5, idleMs: 0, tick: '${T}'}", "--hold 9s | !caveat"),
		own("lock: {hold: 9s}\nhttp: {tick: 5s}", "--hold 9s | !caveat"),
		own("lock: {hold: 9s}\n---\nspring.profiles: dev\nport: 1", "--hold 9s | !caveat"),
		one("k8s-lease", "a.yml", "e: {leaseDuration: 60s, tick: 5s}", "--lease-duration 60s | !not a setting"),
	)
}
