package options

import "testing"

func TestCountOfEtcdAddresses(t *testing.T) {
	const (
		five    = "--etcd-round 5s --ttl 20s | with 5 addresses | !caveat"
		unknown = "--ttl 20s | does not show how many addresses"
		ignored = "--ttl 20s | !addresses"
	)
	const pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n"
	yaml := func(text, want string) scenario { return one("patroni", "p.yml", "ttl: 20\n"+text, want) }
	env := func(text, want string) scenario { return one("patroni", "p.env", "PATRONI_TTL=20\n"+text, want) }
	for _, s := range []scenario{
		yaml("etcd3: {hosts: [a:1, b:1, c:1, d:1, e:1]}", five),
		yaml("etcd:\n  hosts:\n  - a:1\n  - b:1\n  - c\n  - '[::1]:1'\n  - root:hunter2@e", five),
		yaml("etcd3:\n  hosts: a:1, b:1,c:1,d:1,e:1", five),
		yaml("all: &all [a, b, c, d, e]\netcd3: {hosts: *all}", five),
		yaml("env: [{name: PATRONI_ETCD3_HOSTS, value: \"'a:1','b:1','c:1','d:1','e:1'\"}]", five),
		yaml("services:\n  db:\n    environment:\n    - PATRONI_ETCD3_HOSTS=a:1,b:1,c:1,d:1,e:1", five),
		yaml("services:\n  db:\n    environment:\n    - PATRONI_ETCD3_HOSTS='a:1','b:1','c:1','d:1','e:1'", five),
		env("PATRONI_ETCD_HOSTS=a:1,b:1,c:1,d:1,e:1", five),
		env("export ETCD3_HOSTS=\"[a:1, b:1, c:1, d:1, e:1]\"", five),
		one("patroni", "p.json", `{"ttl": 20, "etcd3": {"hosts": ["a", "b", "c", "d", "e"]}}`, five),
		two("patroni", ".yml", "ttl: 20\netcd3: {hosts: [a, b, c, d, e, f, g]}", "etcd3: {hosts: [a, b, c, d, e]}", five),
		yaml("etcd3: {hosts: [a, b, c]}\n---\netcd3: {hosts: [a, b, c, d, e]}", five),
		two("patroni", ".yml", pod+"ttl: 20\netcd3: {hosts: [a, b, c, d, e]}", pod+"etcd3: {hosts: [a, b, c]}", five), // neither overrides
		one("patroni", "a/application.yml", "ttl: 20\netcd3: {hosts: [a, b, c, d, e]}", five).and("b/application.yml", "etcd3: {hosts: [a, b, c]}"),

		yaml("etcd3: {srv: example.org}", unknown),
		yaml("etcd: {discovery_srv: example.org}", unknown),
		yaml("etcd3: {host: etcd:2379}", unknown),
		yaml("etcd3: {url: 'http://root:hunter2@etcd', hosts: [a, b, c]}", unknown),
		yaml("etcd3: {hosts: [balancer]}", unknown),
		yaml("etcd3: {hosts: [a, b, '${MORE}']}", unknown),
		yaml("etcd3:\n  hosts: {{ etcd_hosts }}", unknown),
		env("PATRONI_ETCD3_HOSTS=${HOSTS:-a,b,c}", unknown),
		env("ETCD_DISCOVERY_DOMAIN=example.org", unknown),

		yaml("redis: {hosts: [a, b, c, d, e]}", ignored),
	} {
		s.check(t)
	}
}
