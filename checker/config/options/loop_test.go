package options

import "testing"

// An option that only the outage and the failover depend on never makes a file an error.
func TestLoopOptions(t *testing.T) {
	const noLoop = " | !loop:"
	yaml := func(text, want string) scenario {
		return one("redisson", "a.yml", "lockWatchdogTimeout: 9000\n"+text, "--ttl 9s"+want)
	}
	consul := func(text, want string) scenario {
		return one("consul-go", "a.yml", "SessionTTL: 20s\n"+text, "--lease 20s --renew lease/2"+want)
	}
	checkAll(t,
		yaml("pingConnectionInterval: 5000", " | loop: --pingConnectionInterval 5s"),
		yaml("pingConnectionInterval: 0", " | loop: --pingConnectionInterval 0s"),
		yaml("a: {pingConnectionInterval: 5000}\nb: {pingConnectionInterval: 5s}", " | loop: --pingConnectionInterval 5s"),
		yaml("a: {pingConnectionInterval: 5000}\nb: {pingConnectionInterval: 6s}", " | loop: --pingConnectionInterval unknown"),
		yaml("pingConnectionInterval: hunter2", " | loop: --pingConnectionInterval unknown"),
		yaml("pingConnectionInterval: ${T:5000}", " | loop: --pingConnectionInterval unknown"),
		yaml("pingConnectionInterval: 5000", " | loop: --pingConnectionInterval 1s").with("--pingConnectionInterval=1s"),
		yaml("pingConnectionInterval: null", noLoop),
		yaml("pingConnectionInterval: ''", noLoop),
		yaml("pingConnectionInterval: {a: 1}", noLoop),
		yaml("maxPingConnectionInterval: 5000", noLoop),
		yaml("note: try pingConnectionInterval=5000", noLoop),
		yaml("reconnectionDelay: {base: hunter2}", " | loop: --reconnectionDelay set"),
		yaml("server: {retryAttempts: 4}", " | loop: --retryAttempts 4"),
		yaml("http: {retryAttempts: 4}", noLoop),
		yaml("retryAttempts: 4", noLoop),
		one("redisson", "a.yml", "a: {lockWatchdogTimeout: 9000, retryAttempts: 4}", "--ttl 9s | loop: --retryAttempts 4"),
		one("redisson", "a.yml#a", "a: {lockWatchdogTimeout: 9000}\nb: {pingConnectionInterval: 5000}", "--ttl 9s"+noLoop),
		one("redisson", "A.java", "c.setLockWatchdogTimeout(9000);\nhttp.setRetryAttempts(4);", "--ttl 9s"+noLoop),
		one("redisson", "a.yml", "pingConnectionInterval: 5000", " | so the default applies"),
		consul("MonitorRetryTime: 0", noLoop),
		consul("MonitorRetryTime: 0s", noLoop),
		consul("MonitorRetryTime: 1s", " | loop: --MonitorRetryTime 1s"),
		consul("LockTryOnce: True", " | loop: --LockTryOnce true"),
		one("bullmq", "a.js", "f({lockDuration: 9000, stalledInterval: g()})", "--ttl 9s | loop: --stalledInterval unknown"),
		one("bullmq", "a.js", "f({lockDuration: 9000, skipStalledCheck: g()})", "--ttl 9s | is set elsewhere | loop: --skipStalledCheck true"),
		one("k8s-lease", "a.yml", "leaseDuration: 9s\nleaderElect: ${ON}", "--lease-duration 9s | The result assumes that it is true."+noLoop),
		one("shedlock-redis", "a.yml", "lockAtMostFor: 9s\nlockAtLeastFor: ${T}", "--ttl 9s | !caveat"),
		yaml("", " | loop: --pingConnectionInterval unknown").with("--pingConnectionInterval=unknown"),
		redisson("RLock l;\nl.lock();", "A.java:3: | add the file that sets the default").and("b.yml#a", "a: {port: 1}\nb: {pingConnectionInterval: 1}"),
	)
}

func TestLenientSettings(t *testing.T) {
	patroni := func(text, want string) scenario { return one("patroni", "a.yml", "ttl: 20\n"+text, want) }
	dynamo := func(text, want string) scenario { return one("dynamodb-lock", "a.yml", text, want) }
	checkAll(t,
		patroni("consul: {host: a}", "--member-list 0s --ttl 20s | a.yml:2: dcs consul | Patroni with etcd"),
		patroni("env: {PATRONI_CONSUL_HOST: a}", "--member-list 0s --ttl 20s"),
		patroni("consul: 1", "--ttl 20s | !caveat"),
		patroni("etcd3: {protocol: http}", "--ttl 20s | !caveat"),
		patroni("etcd3: {protocol: http}\nconsul: {host: a}", "?a.yml:3: the result assumes that consul.host does not choose the dcs | \n--ttl 20s;"),
		patroni("dcs: etcd\nconsul: {host: a}", "--ttl 20s | !caveat"),
		patroni("etcd3: {hosts: [a, b, c]}", "--etcd-round 3s --ttl 20s | !caveat"),
		patroni("etcd3: {hosts: [a, b]}", "--ttl 20s | does not show how many"),
		patroni("etcd3: {hosts: [a, b, c], srv: d}", "--ttl 20s | does not show how many"),
		patroni("etcd3: {hosts: [a, b, c, d], srv: d}", "--etcd-round 4s --ttl 20s | does not show how many"),
		patroni("etcd3: {hosts: 'a b, c, d'}", "--ttl 20s | does not show how many"),
		patroni("etcd3: {hosts: null, srv: }", "--ttl 20s | !caveat"),
		patroni("hosts: [a, b, c]", "--ttl 20s | !caveat"),
		patroni("etcd3: {hosts: [a, b, c, d]}", "--etcd-round 7s --ttl 20s").with("--etcd-addresses=7"),
		dynamo("leaseDuration: 20\nsafeTimeWithoutHeartbeat: 5s", "--lease-duration 20s --safe-time 5s"),
		dynamo("leaseDuration: 20\nsafeTimeWithoutHeartbeat: 5s", "--lease-duration 20s --safe-time 1s | !is --safe-time 5s").with("--safe-time=1s"),
		dynamo("leaseDuration: 20\nsafeTimeWithoutHeartbeat: ${T}", "--lease-duration 20s"),
		dynamo("safeTimeWithoutHeartbeat: 5s", "a.yml: no option found"),
		patroni("note: try consul.port=1", "--ttl 20s | !caveat"),
		patroni("note: try etcd3.hosts=1", "--ttl 20s | !caveat"),
		one("patroni", "a.yml#dcs", "dcs: {ttl: 20}\nconsul: {host: a}\netcd3: {hosts: [a, b, c]}", "--ttl 20s | !caveat"),
		patroni("etcd3: {host: [a, b, c]}", "--ttl 20s | does not show how many"),
		patroni("etcd3: {hosts: [a, b, c]}\netcd: {hosts: [d, e, f]}", "--etcd-round 3s --ttl 20s | a.yml:2: etcd3.hosts"),
		patroni("etcd3: {hosts: [a, b, c, d]}", "--etcd-round 4s --ttl 20s").and("b.yml", "etcd: {hosts: [a, b, c]}"),
		patroni("etcd3: {hosts: [a, b, c, d]}", "--etcd-round 4s --ttl 20s").and("b.sh", "etcd3.hosts=a,b,c"),
		one("patroni", "a.sh", "etcd3.hosts=a,b,c,d", "--etcd-round 4s --ttl 20s").and("b.yml", "ttl: 20\netcd3: {hosts: [a, b, c]}"),
	)
}
