# Every config sample in the tests and stored files of releases 0.3.0 and 0.4.0, except the
# generated large ones. Earlier releases read no files. "reads" holds, for each product that
# a release accepted the sample for, the flags that the release's own Target.Resolve gave.
# "now" holds the error for a sample that 0.3.0 misread, and that 0.4.0 already refused.
- name: documents.yaml
  text: "---\n---\nx: 1\n---\nttl: 5s\n"
  reads:
    0.3.0: {patroni: "--ttl 5s", python-etcd3: "--ttl 5s", redislock: "--ttl 5s", redlock-rb: "--ttl 5s", symfony: "--ttl 5s"}
    0.4.0: {patroni: "--ttl 5s", python-etcd3: "--ttl 5s", redislock: "--ttl 5s", redlock-rb: "--ttl 5s", symfony: "--ttl 5s"}
- name: anchor.yaml
  text: "x: &t 5s\nttl: *t\n"
  reads:
    0.3.0: {patroni: "--ttl 5s", python-etcd3: "--ttl 5s", redislock: "--ttl 5s", redlock-rb: "--ttl 5s", symfony: "--ttl 5s"}
    0.4.0: {patroni: "--ttl 5s", python-etcd3: "--ttl 5s", redislock: "--ttl 5s", redlock-rb: "--ttl 5s", symfony: "--ttl 5s"}
- name: command.yaml
  text: "command: run --ttl \"5s\" -Dlock.ttl=6s\n"
  reads:
    0.3.0: {patroni: "--ttl 6s", redislock: "--ttl 6s", redlock-rb: "--ttl 6s", symfony: "--ttl 6s"}
    0.4.0: {patroni: "--ttl 6s", redislock: "--ttl 6s", redlock-rb: "--ttl 6s", symfony: "--ttl 6s"}
- name: script.yaml
  text: "args:\n- |\n  # --ttl=1s\n  exec run \\\n    --ttl=5s \\\n    --v=2\n"
  reads:
    0.3.0: {python-etcd3: "--ttl 5s"}
    0.4.0: {python-etcd3: "--ttl 5s"}
- name: env.yaml
  text: "env:\n- name: LOCK_TTL\n  value: '5'\n- name: TTL\n  valueFrom: {}\n"
  reads:
    0.3.0: {patroni: "--ttl 5s", python-etcd3: "--ttl 5s", redlock-rb: "--ttl 5ms", symfony: "--ttl 5s"}
    0.4.0: {patroni: "--ttl 5s", python-etcd3: "--ttl 5s", redlock-rb: "--ttl 5ms", symfony: "--ttl 5s"}
- name: escapes.json
  text: "{\n\t\"x\": \"\\/\\ud83d\\ude00\",\n\t\"ttl\": 30000000\n}"
  reads:
    0.3.0: {patroni: "--ttl 8333h20m", python-etcd3: "--ttl 8333h20m", redlock-rb: "--ttl 8h20m", symfony: "--ttl 8333h20m"}
    0.4.0: {patroni: "--ttl 8333h20m", python-etcd3: "--ttl 8333h20m", redlock-rb: "--ttl 8h20m", symfony: "--ttl 8333h20m"}
- name: hocon.conf
  text: "cache {\n\n  ttl = 1\n}\n// ttl=2\nttl = 3 // ttl=4\n"
  reads:
    0.4.0: {patroni: "--ttl 3s", python-etcd3: "--ttl 3s", redlock-rb: "--ttl 3ms", symfony: "--ttl 3s"}
- name: template.j2
  text: "{% if x %}\ncache:\n  ttl: 1\nlock:\n  ttl: 2\n"
  reads:
    0.3.0: {patroni: "--ttl 2s", python-etcd3: "--ttl 2s", redlock-rb: "--ttl 2ms", symfony: "--ttl 2s"}
    0.4.0: {patroni: "--ttl 2s", python-etcd3: "--ttl 2s", redlock-rb: "--ttl 2ms", symfony: "--ttl 2s"}
- name: no-extension
  text: "x=1\nttl=5\n"
  reads:
    0.3.0: {patroni: "--ttl 5s", python-etcd3: "--ttl 5s", redlock-rb: "--ttl 5ms", symfony: "--ttl 5s"}
    0.4.0: {patroni: "--ttl 5s", python-etcd3: "--ttl 5s", redlock-rb: "--ttl 5ms", symfony: "--ttl 5s"}
- name: c
  text: "jobs: {refreshInterval: 9000, lockTimeout: 10000}"
  reads:
    0.3.0: {redis-py: "--ttl 2h46m40s", redis-semaphore: "--renew 9s --ttl 10s"}
    0.4.0: {redis-py: "--ttl 2h46m40s", redis-semaphore: "--renew 9s --ttl 10s"}
- name: c
  text: "db: {ttl: 20, loop_wait: 5}\ndns: {ttl: 60}"
  reads:
    0.3.0: {patroni: "--loop-wait 5s --ttl 20s"}
    0.4.0: {patroni: "--loop-wait 5s --ttl 20s"}
- name: c
  text: "app: {leaseDuration: 20000, timeUnit: MILLISECONDS}"
  reads:
    0.3.0: {object-store-lease: "--lease-duration 5h33m20s"}
    0.4.0: {object-store-lease: "--lease-duration 5h33m20s"}
- name: c
  text: "redis: {lock_timeout: 30, timeout: 5}"
  reads:
    0.3.0: {redis-py: "--ttl 30s", redis-semaphore: "--ttl 30ms"}
    0.4.0: {redis-py: "--ttl 30s", redis-semaphore: "--ttl 30ms"}
- name: c
  text: "zk.connection.timeout=600\nzk.session.timeout=6"
  reads:
    0.3.0: {kazoo: "--session-timeout 6s", zookeeper: "--session-timeout 6ms"}
    0.4.0: {kazoo: "--session-timeout 6s", zookeeper: "--session-timeout 6ms"}
- name: c
  text: "INNODB_LOCK_WAIT_TIMEOUT=50\nMYSQL_WAIT_TIMEOUT=6"
  reads:
    0.3.0: {mysql: "--wait-timeout 6s"}
    0.4.0: {mysql: "--wait-timeout 6s"}
- name: c
  text: "command: [etcdctl, lock, --ttl=6]"
  reads:
    0.3.0: {python-etcd3: "--ttl 6s"}
    0.4.0: {python-etcd3: "--ttl 6s"}
- name: c
  text: "leaseTime: 5s"
  reads:
    0.3.0: {redisson: "--renewal off --ttl 5s"}
    0.4.0: {redisson: "--renewal off --ttl 5s"}
- name: c
  text: "args:\n- --leader-elect=$(E)\nleaseDuration: 20s"
  reads:
    0.3.0: {dynamodb-lock: "--lease-duration 20s", object-store-lease: "--lease-duration 20s"}
    0.4.0: {dynamodb-lock: "--lease-duration 20s", k8s-lease: "--lease-duration 20s", object-store-lease: "--lease-duration 20s"}
  now: {k8s-lease: "default / --lease-duration 20s;"}
- name: comments.json
  text: "{\n// \"ttl\": 1\n\"ttl\": 5,\n}"
  reads:
    0.4.0: {patroni: "--ttl 5s", python-etcd3: "--ttl 5s", redlock-rb: "--ttl 5ms", symfony: "--ttl 5s"}
- name: helm.yaml
  text: "{{- if .Values.on }}\nname: {{ .Name }}-x\nttl: 5s\n{{- end }}\n"
  reads:
    0.4.0: {patroni: "--ttl 5s", python-etcd3: "--ttl 5s", redislock: "--ttl 5s", redlock-rb: "--ttl 5s", symfony: "--ttl 5s"}
- name: block.conf
  text: "/**=anon\n/*\nttl = 1\n*/\nttl = 2\n"
  reads:
    0.4.0: {patroni: "--ttl 2s", python-etcd3: "--ttl 2s", redlock-rb: "--ttl 2ms", symfony: "--ttl 2s"}
- name: a.py
  text: "# ttl = 1\nttl: int = 5\nr.lock('a', ttl=timedelta(minutes=2))"
  reads:
    0.4.0: {patroni: "--ttl 2m", python-etcd3: "--ttl 2m", redislock: "--ttl 2m", redlock-rb: "--ttl 2m", symfony: "--ttl 2m"}
- name: a.yaml
  text: "l2: {leaseDuration: 60s, leaseRenewDeadline: 40s, leaseRetryPeriod: 5s}"
  reads:
    0.3.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s", object-store-lease: "--lease-duration 60s"}
    0.4.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s --renew-deadline 40s --retry-period 5s", object-store-lease: "--lease-duration 60s"}
- name: a.yaml
  text: "leaseDurationSeconds: 60"
  reads:
    0.4.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s", object-store-lease: "--lease-duration 60s"}
- name: a.go
  text: "c := C{\nLeaseDuration: 60 * time.Second,\nReleaseOnCancel: true,\n}"
  reads:
    0.4.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s --release after-stop", object-store-lease: "--lease-duration 60s"}
- name: a.go
  text: "leaseDuration := time.Minute\nc := C{LeaseDuration: &leaseDuration}"
  reads:
    0.4.0: {dynamodb-lock: "--lease-duration 1m", k8s-lease: "--lease-duration 1m", object-store-lease: "--lease-duration 1m"}
- name: a.yml
  text: "functions:\n  f: {timeout: 90, environment: {DB_TIMEOUT: 5}}\nq: {VisibilityTimeout: 60, timeout: 1}"
  reads:
    0.3.0: {sqs: "--visibility-timeout 1m"}
    0.4.0: {sqs: "--visibility-timeout 1m --work 1m30s"}
- name: a.tf
  text: "resource \"aws_sqs_queue\" \"q\" {\n  visibility_timeout_seconds = 60\n}\n"
  reads:
    0.4.0: {sqs: "--visibility-timeout 1m"}
- name: a.yml
  text: "dcs: {ttl: 40, failsafe_mode: true, member_slots_ttl: 30min}"
  reads:
    0.3.0: {patroni: "--ttl 40s"}
    0.4.0: {patroni: "--ttl 40s"}
- name: a.yml
  text: "patroni_ttl: 60\npatroni_loop_wait: 5\ncache_ttl: 1"
  reads:
    0.4.0: {patroni: "--loop-wait 5s --ttl 1m"}
- name: a.yml
  text: "a: {ZOO_MAX_SESSION_TIMEOUT: 9000}\nb: {ZK_SESSION_TIMEOUT: 50000}"
  reads:
    0.3.0: {kazoo: "--session-timeout 13h53m20s", zookeeper: "--session-timeout 50s"}
    0.4.0: {kazoo: "--max-session-timeout 9s --session-timeout 13h53m20s", zookeeper: "--max-session-timeout 9s --session-timeout 50s"}
- name: a.cnf
  text: "[mysqld]\nwait_timeout = 60\nmysqlx_wait_timeout = 5"
  reads:
    0.4.0: {mysql: "--wait-timeout 1m"}
- name: a.ini
  text: "[r]\nlockWatchdogTimeout = 9000 ; ms"
  reads:
    0.4.0: {redisson: "--ttl 9s"}
- name: a.yml
  text: "profile: @env@\nlockWatchdogTimeout: 9000"
  reads:
    0.4.0: {redisson: "--ttl 9s"}
- name: A.java
  text: "lock.tryLock(1, 9, TimeUnit.SECONDS);"
  reads:
    0.4.0: {redisson: "--renewal off --ttl 9s"}
- name: a.yml
  text: "lock-at-most-for: ${LIMIT:PT2M}"
  reads:
    0.4.0: {row-lease: "--lock-at-most-for 2m", shedlock-redis: "--ttl 2m"}
- name: a.yml
  text: "lock-at-most-for: ${job.limit:PT2M}\njob: {limit: PT9S}"
  reads:
    0.4.0: {row-lease: "--lock-at-most-for 9s", shedlock-redis: "--ttl 9s"}
- name: A.java
  text: "@SchedulerLock(name = \"a\", lockAtMostFor = \"PT9S\") void run() {}"
  reads:
    0.4.0: {row-lease: "--lock-at-most-for 9s", shedlock-redis: "--ttl 9s"}
- name: a.py
  text: "get(url, timeout=1)\nwith r.lock('a', timeout=9, blocking_timeout=2): pass"
  reads:
    0.4.0: {redis-py: "--ttl 9s", redis-semaphore: "--ttl 9ms"}
- name: a.go
  text: "fs.DurationVar(&leaseDuration, \"d\", time.Minute, \"help\"); c := C{LeaseDuration: &leaseDuration}"
  reads:
    0.4.0: {dynamodb-lock: "--lease-duration 1m", k8s-lease: "--lease-duration 1m", object-store-lease: "--lease-duration 1m"}
- name: a.js
  text: "const lockDuration = 9000\nnew Worker(q, f, {lockDuration})"
  reads:
    0.4.0: {bullmq: "--ttl 9s", node-redlock: "--ttl 9s"}
- name: A.java
  text: "CuratorFrameworkFactory.newClient(hosts, 9000, 1000, retry);"
  reads:
    0.4.0: {zookeeper: "--session-timeout 9s"}
- name: A.java
  text: "new ZooKeeper(hosts, 9000, watcher);"
  reads:
    0.4.0: {kazoo: "--session-timeout 9000ms", zookeeper: "--session-timeout 9s"}
- name: a.py
  text: "LOCK_TIMEOUT = 1\nKazooClient(hosts, 9)"
  reads:
    0.4.0: {kazoo: "--session-timeout 9s", redis-py: "--ttl 1s", redis-semaphore: "--ttl 1ms"}
- name: a.yml
  text: "lock: {session_timeout: 9}"
  reads:
    0.3.0: {kazoo: "--session-timeout 9s", zookeeper: "--session-timeout 9ms"}
    0.4.0: {kazoo: "--session-timeout 9s", zookeeper: "--session-timeout 9ms"}
- name: a.py
  text: "r.lock('a', 9)\nr.lock('a', blocking=False)"
  reads:
    0.4.0: {redis-py: "--ttl 9s", redis-semaphore: "--ttl 9ms"}
  now: {redis-semaphore: "default / --ttl 9ms;"}
- name: A.java
  text: "new RedisLockRegistry(factory, \"a\", 9000L);"
  reads:
    0.4.0: {spring-redis: "--ttl 9s"}
- name: A.java
  text: "lock.tryLockAsync(1, 9, SECONDS, thread); lock.tryLock(2, SECONDS);"
  reads:
    0.4.0: {redisson: "--renewal off --ttl 9s"}
- name: a.yaml
  text: "description: try leaseDuration=9s\nleaseDuration: 60s"
  reads:
    0.4.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s", object-store-lease: "--lease-duration 60s"}
- name: a.yml
  text: "zookeeper: {tickTime: 3000, timeout: 5000}"
  now: {kazoo: "--max-session-timeout 1m --min-session-timeout 6s --session-timeout 1h23m20s --tick 3s;"}
  reads:
    0.3.0: {kazoo: "--session-timeout 1h23m20s"}
    0.4.0: {kazoo: "--max-session-timeout 1m --session-timeout 1h23m20s"}
- name: a.yaml
  text: "x: {leaseDuration: 60s, renewInterval: 40s}"
  now: {k8s-lease: "a.yaml:1: renewInterval resembles"}
  reads:
    0.3.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s", object-store-lease: "--lease-duration 60s"}
    0.4.0: {dynamodb-lock: "--lease-duration 60s", object-store-lease: "--lease-duration 60s"}
- name: a.yaml
  text: "leaseDuration: 60s\ncache: {ttl: 5s}\nhttp: {retryInterval: 1s}"
  reads:
    0.3.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s", object-store-lease: "--lease-duration 60s"}
    0.4.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s", object-store-lease: "--lease-duration 60s"}
- name: a.yaml
  text: "leaderElection: {enabled: false, leaseDuration: 60s}"
  now: {k8s-lease: "a.yaml:1: leaderElection.enabled: must be true"}
  reads:
    0.3.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s", object-store-lease: "--lease-duration 60s"}
    0.4.0: {dynamodb-lock: "--lease-duration 60s", object-store-lease: "--lease-duration 60s"}
- name: c
  text: "\ufeffa: secret\r\nlockWatchdogTimeout: '9000'\r\n"
  reads:
    0.3.0: {redisson: "--ttl 9s"}
    0.4.0: {redisson: "--ttl 9s"}
- name: c
  text: "secret.lock-watchdog-timeout=9000"
  reads:
    0.3.0: {redisson: "--ttl 9s"}
    0.4.0: {redisson: "--ttl 9s"}
- name: c
  text: "a: &t 9000\nLOCK_WATCHDOG_TIMEOUT: *t\n---\nlockWatchdogTimeout: PT9S"
  now: {kazoo: "c:1: LOCK_WATCHDOG_TIMEOUT resembles", redis-py: "c:1: LOCK_WATCHDOG_TIMEOUT resembles"}
  reads:
    0.3.0: {kazoo: "--session-timeout 2h30m", redis-py: "--ttl 2h30m", redisson: "--ttl 9s"}
    0.4.0: {redisson: "--ttl 9s"}
- name: c
  text: "lockWatchdogTimeout: ${secret:1}"
  reads:
    0.4.0: {redisson: "--ttl 1ms"}
- name: c
  text: "cache: {ttl: 900}\nblock: {ttl: 900}\nlock: {ttl: 9}"
  reads:
    0.3.0: {patroni: "--ttl 9s", python-etcd3: "--ttl 9s", redlock-rb: "--ttl 9ms", symfony: "--ttl 9s"}
    0.4.0: {patroni: "--ttl 9s", python-etcd3: "--ttl 9s", redlock-rb: "--ttl 9ms", symfony: "--ttl 9s"}
- name: c
  text: "{\"lockRenewTime\": 500}"
  reads:
    0.3.0: {bullmq: "--renew 500ms"}
    0.4.0: {bullmq: "--renew 500ms"}
- name: c
  text: "args: [--leader-elect, --leader-elect-lease-duration, 20s]"
  reads:
    0.3.0: {k8s-lease: "--lease-duration 20s"}
    0.4.0: {dynamodb-lock: "--lease-duration 20s", k8s-lease: "--lease-duration 20s", object-store-lease: "--lease-duration 20s"}
- name: c
  text: "{leaderElect: false, leaseDuration: 20s}"
  reads:
    0.3.0: {dynamodb-lock: "--lease-duration 20s", object-store-lease: "--lease-duration 20s"}
    0.4.0: {dynamodb-lock: "--lease-duration 20s", object-store-lease: "--lease-duration 20s"}
- name: c
  text: "watchdog: {mode: required, safety_margin: -1}"
  reads:
    0.3.0: {patroni: "--safety-margin ttl/2 --watchdog on"}
    0.4.0: {patroni: "--safety-margin ttl/2 --watchdog on"}
- name: scheduler.yaml
  text: "password: hunter2\nleaderElection:\n  leaderElect: true\n  leaseDuration: \"137s\"\n  renewDeadline: \"107s\"\n  retryPeriod: \"26s\"\n"
  reads:
    0.3.0: {dynamodb-lock: "--lease-duration 137s", k8s-lease: "--lease-duration 137s --renew-deadline 107s --retry-period 26s", object-store-lease: "--lease-duration 137s"}
    0.4.0: {dynamodb-lock: "--lease-duration 137s", k8s-lease: "--lease-duration 137s --renew-deadline 107s --retry-period 26s", object-store-lease: "--lease-duration 137s"}
- name: short.yaml
  text: "leaseDuration: 30s\n"
  reads:
    0.3.0: {dynamodb-lock: "--lease-duration 30s", k8s-lease: "--lease-duration 30s", object-store-lease: "--lease-duration 30s"}
    0.4.0: {dynamodb-lock: "--lease-duration 30s", k8s-lease: "--lease-duration 30s", object-store-lease: "--lease-duration 30s"}
- name: patroni.yaml
  text: "bootstrap:\n  dcs: {ttl: 30, loop_wait: 10, retry_timeout: 30}\n"
  reads:
    0.3.0: {patroni: "--loop-wait 10s --retry-timeout 30s --ttl 30s"}
    0.4.0: {patroni: "--loop-wait 10s --retry-timeout 30s --ttl 30s"}
- name: values.yaml
  text: "announcements: {leaseDuration: 90s, leaseRenewDeadline: 80s, leaseRetryPeriod: 5s}\n"
  reads:
    0.3.0: {dynamodb-lock: "--lease-duration 90s", k8s-lease: "--lease-duration 90s", object-store-lease: "--lease-duration 90s"}
    0.4.0: {dynamodb-lock: "--lease-duration 90s", k8s-lease: "--lease-duration 90s --renew-deadline 80s --retry-period 5s", object-store-lease: "--lease-duration 90s"}
- name: serverless.yml
  text: "functions:\n  convert: {timeout: 600}\nresources:\n  Queue: {VisibilityTimeout: 120}\n"
  reads:
    0.3.0: {sqs: "--visibility-timeout 2m"}
    0.4.0: {sqs: "--visibility-timeout 2m --work 10m"}
- name: compose.yml
  text: "server: {ZOO_MAX_SESSION_TIMEOUT: 10000}\nclient: {ZK_SESSION_TIMEOUT: 60000}\n"
  reads:
    0.3.0: {kazoo: "--session-timeout 16h40m", zookeeper: "--session-timeout 1m"}
    0.4.0: {kazoo: "--max-session-timeout 10s --session-timeout 16h40m", zookeeper: "--max-session-timeout 10s --session-timeout 1m"}
- name: patroni.yml
  text: "patroni_ttl: 60\npatroni_loop_wait: 10\npatroni_retry_timeout: 20\npatroni_failsafe_mode: true\n"
  reads:
    0.4.0: {patroni: "--loop-wait 10s --retry-timeout 20s --ttl 1m"}
- name: application.yml
  text: "lock-at-most-for: ${LIMIT:PT5M}\n"
  reads:
    0.4.0: {row-lease: "--lock-at-most-for 5m", shedlock-redis: "--ttl 5m"}
- name: redisson.ini
  text: "[redisson]\nlockWatchdogTimeout = 45000 ; ms\n"
  reads:
    0.4.0: {redisson: "--ttl 45s"}
- name: filtered.yml
  text: "profile: @profile@\nlockWatchdogTimeout: 15000\n"
  reads:
    0.4.0: {redisson: "--ttl 15s"}
- name: queue.tf
  text: "resource \"aws_sqs_queue\" \"jobs\" {\n  visibility_timeout_seconds = 120\n}\n"
  reads:
    0.4.0: {sqs: "--visibility-timeout 2m"}
- name: my.cnf
  text: "[mysqld]\nwait_timeout = 600\n"
  reads:
    0.4.0: {mysql: "--wait-timeout 10m"}
- name: Job.java
  text: "@SchedulerLock(name = \"job\", lockAtMostFor = \"PT45S\")\nvoid run() {}\n"
  reads:
    0.4.0: {row-lease: "--lock-at-most-for 45s", shedlock-redis: "--ttl 45s"}
- name: main.go
  text: "config := leaderelection.LeaderElectionConfig{\n\tLeaseDuration:   60 * time.Second,\n\tRenewDeadline:   40 * time.Second,\n\tRetryPeriod:     10 * time.Second,\n\tReleaseOnCancel: true,\n}\n"
  reads:
    0.4.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s --release after-stop --renew-deadline 40s --retry-period 10s", object-store-lease: "--lease-duration 60s"}
- name: worker.json
  text: "{\"stalledInterval\": 5000}\n"
  reads:
    0.4.0: {bullmq: ""}
- name: lease.yaml
  text: "leaseDuration: 9s\n"
  reads:
    0.3.0: {dynamodb-lock: "--lease-duration 9s", k8s-lease: "--lease-duration 9s", object-store-lease: "--lease-duration 9s"}
    0.4.0: {dynamodb-lock: "--lease-duration 9s", k8s-lease: "--lease-duration 9s", object-store-lease: "--lease-duration 9s"}
- name: renew.toml
  text: "renewDeadline = \"6s\"\n"
  reads:
    0.4.0: {k8s-lease: "--renew-deadline 6s"}
- name: lock.json
  text: "{\"stale\": 3000, \"update\": 100}"
  reads:
    0.3.0: {proper-lockfile: "--stale 3s --update 100ms"}
    0.4.0: {proper-lockfile: "--stale 3s --update 100ms"}
- name: zoo.cfg
  text: "sessionTimeoutMs=60000\ntickTime=500\n"
  now:
    kazoo: "--max-session-timeout 10s --min-session-timeout 1s --session-timeout 60000ms --tick 500ms;"
    zookeeper: "--max-session-timeout 10s --min-session-timeout 1s --session-timeout 1m --tick 500ms;"
  reads:
    0.3.0: {zookeeper: "--session-timeout 1m"}
    0.4.0: {kazoo: "--max-session-timeout 10s --session-timeout 60000ms", zookeeper: "--max-session-timeout 10s --session-timeout 1m"}
- name: limit.cfg
  text: "sessionTimeoutMs=60000\ntickTime=500\nmaxSessionTimeout=60000\n"
  now:
    kazoo: "--max-session-timeout 1m --min-session-timeout 1s --session-timeout 60000ms --tick 500ms;"
    zookeeper: "--max-session-timeout 1m --min-session-timeout 1s --session-timeout 1m --tick 500ms;"
  reads:
    0.3.0: {zookeeper: "--session-timeout 1m"}
    0.4.0: {kazoo: "--max-session-timeout 1m --session-timeout 60000ms", zookeeper: "--max-session-timeout 1m --session-timeout 1m"}
- name: postgresql.conf
  text: "tcp_keepalives_idle=60\nidle_in_transaction_session_timeout=2s\ntransaction_timeout=1h\n"
  reads:
    0.3.0: {pg-advisory: "--tcp-keepalives-idle 1m"}
    0.4.0: {pg-advisory: "--idle-in-transaction 2s --idle-transaction ends --long-transaction ends --tcp-keepalives-idle 1m --transaction-timeout 1h"}
- name: app.yaml
  text: "redisson:\n  lockWatchdogTimeout: 45000\n"
  reads:
    0.3.0: {redisson: "--ttl 45s"}
    0.4.0: {redisson: "--ttl 45s"}
- name: values.yaml
  text: "controller:\n  leaderElection:\n    leaseDuration: 60s\n    renewDeadline: 40s\n    retryPeriod: 5s\n"
  reads:
    0.3.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s --renew-deadline 40s --retry-period 5s", object-store-lease: "--lease-duration 60s"}
    0.4.0: {dynamodb-lock: "--lease-duration 60s", k8s-lease: "--lease-duration 60s --renew-deadline 40s --retry-period 5s", object-store-lease: "--lease-duration 60s"}
