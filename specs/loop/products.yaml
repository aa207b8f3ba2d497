# Which loop models describe which entries; see group in checker/verdict/availability.
# Durations are expressions over those of the entry's spec, and over the group's options. One whose
# name ends in -min sees the real value of a fixed interval, even if the request has a longer one.

- entries: [k8s-lease, k8s-lease-fencing, k8s-lease-early-release]
  source: kubernetes/client-go tools/leaderelection/leaderelection.go, kubernetes/apimachinery pkg/util/net/http.go
  # Below that, followers miss renewals, because the record's times are whole seconds.
  least: {retry-period: 1s}
  options: {rest.Config.Timeout: 0s}
  outage:
    model: deadline
    durations: {lease: "floor(LEASE_DURATION, 1s)", renew: RETRY_PERIOD, retry: RETRY_PERIOD, deadline: RENEW_DEADLINE}
    cases:
      # HTTP/2 keeps a connection on which a call has timed out. It pings after 30s, and waits 15s.
      - unless: {rest.Config.Timeout: 0s}
        assumes: the client has the default health check for HTTP/2
        durations: {timeout: REST_CONFIG_TIMEOUT, notice: 45s}
        params: {times-out: "true"}
  failover:
    model: poll
    # A waiter sleeps for RETRY_PERIOD, plus a jitter of up to 1.2 times that.
    durations: {lease: "floor(LEASE_DURATION, 1s)", renew: RETRY_PERIOD, poll: 2.2*RETRY_PERIOD}
  causes:
    - kinds: [silent]
      when: {rest.Config.Timeout: 0s}
      option: rest.Config.Timeout
      advice: One such call uses up the renew deadline. Set rest.Config.Timeout on a copy of the config that only the lock uses, and a deadline that outlasts the 45s for which HTTP/2 keeps a dead connection.
      sets: {rest.Config.Timeout: 5s}
  tune:
    interval: retry-period
    deadline: renew-deadline
    notes: {rest.Config.Timeout: "set it on a copy of the config that only the lock uses, because it also ends watches"}
    partition: true
    partition-needs: {release: never}
    partition-caution: with ReleaseOnCancel, a partition can leave two leaders whatever the durations; turn it off, and these settings are safe in one

- &etcd
  entries: [etcd-go]
  source: etcd-io/etcd client/v3/lease.go, grpc/grpc-go backoff/backoff.go, internal/transport/http2_client.go
  # A follower that forwards a renewal to a dead leader waits for 7s. The model leaves that out,
  # because finding a dead connection takes longer with a timeout of at least 1s.
  least: {ttl: 2s, DialKeepAliveTimeout: 1s}
  options: {DialKeepAliveTime: 0s, DialKeepAliveTimeout: 20s}
  outage:
    model: reconnect
    assumes: the client uses gRPC's default backoff
    # 1s, then times 1.6 with a jitter of 20%, up to 120s.
    durations:
      {lease: TTL, renew-min: RENEW, renew: RENEW + POLL, wait1-min: 1s, wait1: 1s, wait2: 1.92s, wait3: 3.072s, wait4: 4.916s,
       wait5: 7.865s, wait6: 12.583s, wait7: 20.133s, wait8: 32.213s, wait9: 51.54s, wait10: 82.464s, wait11: 131.942s, wait12: 144s}
    params: {jitter: 33.34%}
    cases:
      - unless: {DialKeepAliveTime: 0s}
        durations: {ping: "max(10s, DIALKEEPALIVETIME)", timeout: DIALKEEPALIVETIMEOUT, handshake: 20s}
        params: {detects: ping}
  failover:
    model: expire
    durations: {lease: TTL, renew: RENEW + POLL, lag: 500ms}
  renewed-by: &etcd-election an election or restart of etcd
  causes:
    - kinds: [silent]
      when: {DialKeepAliveTime: 0s}
      option: DialKeepAliveTime
      advice: The client never notices a member that has died silently. Set DialKeepAliveTime to 10s and DialKeepAliveTimeout to 5s, with a lease of at least 20s.
      sets: {DialKeepAliveTime: 10s, DialKeepAliveTimeout: 5s}

- <<: *etcd
  entries: [etcd]
  causes:
    - kinds: [silent]
      option: DialKeepAliveTime
      advice: The client never notices a member that has died silently. Set DialKeepAliveTime and DialKeepAliveTimeout, which the product etcd-go takes.

- <<: *etcd
  entries: [etcdctl]
  source: etcd-io/etcd etcdctl/ctlv3/ctl.go, client/v3/lease.go
  options: {DialKeepAliveTime: 2s, DialKeepAliveTimeout: 6s}

- &zookeeper
  entries: [zookeeper, curator]
  source: apache/zookeeper ClientCnxn.java, ExpiryQueue.java
  least: {session-timeout: 4s}
  outage:
    model: reconnect
    assumes: the holder keeps working while it is disconnected (SUSPENDED)
    durations: {lease: &granted "min(SESSION_TIMEOUT, MAX_SESSION_TIMEOUT)", renew-min: RENEW, renew: RENEW, wait1: RECONNECT, notice-min: NOTICE, notice: NOTICE}
    params: {jitter: 53%, times-out: "true"}
    cases:
      - &steps-down
        unless: {suspended: works-on}
        assumes: the holder steps down as soon as it is disconnected (SUSPENDED)
        params: {stops: "true"}
  failover:
    model: expire
    # By default maxSessionTimeout is twenty ticks, so the lag allows for the longer tick that a larger one suggests.
    assumes: sessions expire at most one tickTime late
    durations: {lease: *granted, renew: RENEW, lag: "max(TICK, MAX_SESSION_TIMEOUT/20)"}
  renewed-by: an election or restart of ZooKeeper
  causes:
    - kinds: [fail, silent, lost-response]
      unless: {suspended: works-on}
      option: suspended
      advice: The holder steps down as soon as it is disconnected. One that works on until its session is lost rides that out, but is unsafe in a partition.

- <<: *zookeeper
  entries: [kazoo]
  source: python-zk/kazoo kazoo/protocol/connection.py, kazoo/retry.py
  outage:
    model: reconnect
    # It pings only after a time without requests, and notices a dead connection only by a ping.
    assumes: the KazooClient is otherwise idle, connection_retry has its defaults, and the holder keeps working while it is disconnected (SUSPENDED)
    durations: {lease: *granted, renew-min: RENEW, renew: RENEW, wait1-min: 60ms, wait1: 140ms, notice-min: NOTICE - 400ms, notice: NOTICE}
    params: {compound: "true", times-out: "true"}
    cases:
      - <<: *steps-down
        assumes: the KazooClient is otherwise idle, and the holder steps down as soon as it is disconnected (SUSPENDED)

- entries: [consul, consul-check-session, consul-go]
  source: hashicorp/consul api/lock.go, api/session.go
  least: {lease: 10s}
  options: {MonitorRetries: "0", MonitorRetryTime: 2s}
  only: {LockTryOnce: "false"}
  outage:
    model: retry
    assumes: the holder uses api.Lock, whose HTTP client has no timeout
    durations: {lease: LEASE, renew-min: RENEW, renew: RENEW, rest: 1s, patience: &patience MONITORRETRIES*MONITORRETRYTIME}
    params: {monitor: "true"}
    cases:
      - &health-check {when: {health-check: serf}, durations: {detection: DETECTION}, params: {health-check: "true"}}
  failover:
    model: expire
    assumes: in a takeover, a session that no health check ends lasts twice its TTL
    durations: {lease: 2*LEASE, renew: RENEW, lock-delay: LOCKED, retry: 5s}
    params: {delays: "true"}
    cases: [*health-check]
  renewed-by: an election or restart of Consul
  causes:
    - kinds: [silent]
      advice: A renewal on a dead connection waits forever, and api.Lock has no option against that.
    - kinds: [pause, fail, hang, lost-response]
      when: {health-check: serf}
      from: DETECTION
      option: health-check
      advice: The health check of the holder's machine can end the session, whatever its TTL. Create the session without checks, and give --health-check off.
      removed-by: {health-check: "off"}
    - kinds: [fail, lost-response]
      from: *patience
      option: MonitorRetries
      advice: The holder gives up when its watch on the lock has failed more than MonitorRetries times. Raise that.
  tune:
    wait: locked
    deadline: MonitorRetries
    notes: {locked: a shorter lock-delay gives a holder that has lost its session less time to stop}

- entries: [redisson, redisson-fenced]
  source: redisson/redisson RenewalTask.java, RedisExecutor.java, BaseConfig.java, PingConnectionHandler.java, RedissonLock.java
  options: {pingConnectionInterval: 30s}
  only: {retryAttempts: "4"}
  outage-only: [retryAttempts, retryInterval, retryDelay, reconnectionDelay]
  # Its timers fire up to 100ms late, which RENEW includes.
  outage:
    model: retry
    assumes: the retry, timeout and pool options have the defaults of 3.52
    durations:
      {lease: TTL, renew-min: RENEW - 100ms, renew: RENEW, first-retry-min: 500ms, first-retry: 1.1s, retry-min: 1s, retry: 2.1s,
       rest-min: RENEW - 100ms, rest: RENEW + 2.1s, backoff: 200ms, backoff-max: 10.1s}
    params: {retries: "4", persistent: "true"}
    cases:
      # A ping is judged when the next is due. A new connection can time out, and then back off.
      - unless: {pingConnectionInterval: 0s}
        durations: {timeout: 3.1s, notice: 2*(PINGCONNECTIONINTERVAL + 100ms), reopen: 13.2s}
        params: {times-out: "true"}
  failover:
    model: expire
    durations: {lease: TTL, renew: RENEW}
  causes:
    - kinds: [silent]
      option: pingConnectionInterval
      advice: Redisson keeps a dead connection for up to twice pingConnectionInterval. Lower that, and lengthen the lease.

- entries: [bullmq]
  source: taskforcesh/bullmq lock-manager.ts, redis-connection.ts, moveStalledJobsToWait.lua; redis/ioredis lib/Redis.ts
  options: {stalledInterval: 30s, socketTimeout: 0s}
  least: {stalledInterval: 1ms}
  outage-only: [retryStrategy]
  outage:
    model: reconnect
    assumes: the worker uses BullMQ's default retryStrategy
    durations: {lease: TTL, renew-min: RENEW/2, renew: RENEW, wait1: 1s, wait7: 1.097s, wait8: 2.981s, wait9: 8.103s, wait10: 20s}
    cases:
      - unless: {socketTimeout: 0s}
        durations: {timeout: SOCKETTIMEOUT, handshake: SOCKETTIMEOUT}
        params: {detects: renewal}
  failover:
    model: stalled
    assumes: the other workers stay connected, skipStalledCheck is off, and the job is within maxStalledCount and waits for two checks that are stalledInterval apart
    durations: {lease: TTL, renew: RENEW, interval: STALLEDINTERVAL}
  # The key that spaces the checks expires by Redis's clock too, so even a small step skips a whole check.
  setback: "floor(STEP + STALLEDINTERVAL - 1ms, STALLEDINTERVAL)"
  causes:
    # The worker's blocking calls last up to 10s, and share the option.
    - kinds: [silent]
      when: {socketTimeout: 0s}
      option: socketTimeout
      advice: A renewal on a dead connection waits forever. Give the connection a socketTimeout, above the 10s for which the worker waits for jobs.
      sets: {socketTimeout: 15s}
  tune:
    wait: stalledInterval
    notes: {stalledInterval: more frequent checks add load on Redis}

- entries: [patroni]
  source: patroni/patroni patroni/ha.py, patroni/utils.py, patroni/dcs/etcd.py, patroni/watchdog/base.py
  # Patroni lowers loop_wait and retry_timeout to fit the ttl. It makes no attempt in the
  # last second of retry_timeout, and gives each of three members a third of it.
  outage:
    model: deadline
    assumes: the DCS is etcd with three or more members, and failsafe_mode is off
    durations:
      lease: TTL
      renew: &loop-wait "max(1s, min(LOOP_WAIT, TTL - 2*RETRY_TIMEOUT))"
      deadline: "min(RETRY_TIMEOUT, floor((TTL - 1s)/2, 1s)) - 1s"
      retry-min: 100ms
      retry: 1.8s
      timeout: "min(RETRY_TIMEOUT, floor((TTL - 1s)/2, 1s))/3"
      timeout-retry: 0s
    params: {times-out: "true"}
    cases:
      - when: {watchdog: "on"}
        durations: {watchdog-timeout: "floor(TTL - SAFETY_MARGIN, 1s)"}
        params: {watchdog: "true"}
  failover:
    model: expire
    assumes: a replica notices by its next cycle; the time to query the other members and to promote is not included
    durations: {lease: TTL, renew: *loop-wait, lag: 500ms, notice: *loop-wait}
  renewed-by: *etcd-election
  causes:
    - kinds: [fail, hang, silent, lost-response]
      when: {watchdog: "on"}
      from: "floor(TTL - SAFETY_MARGIN, 1s) - max(1s, min(LOOP_WAIT, TTL - 2*RETRY_TIMEOUT)) - max(1.8s, RETRY_TIMEOUT/3)"
      option: ttl
      advice: The watchdog resets the machine when Patroni has not renewed for ttl less safety_margin. Raise ttl.
  tune:
    interval: loop-wait
    deadline: retry-timeout
    floors: {loop-wait: 2s}
    instead:
      option: failsafe_mode
      advice: With failsafe_mode, which is not modelled, a primary that reaches all members rides out an outage of the DCS without a longer ttl.
    in-effect: {ttl: TTL, loop-wait: *loop-wait, retry-timeout: "min(RETRY_TIMEOUT, floor((TTL - 1s)/2, 1s))"}
    cautious: {deadline: 7s, unless: etcd-round, why: "it allows for seven etcd addresses, unless you give --etcd-addresses"}
    partition: true

- entries: [dynamodb-lock, dynamodb-lock-in-store]
  source: awslabs/amazon-dynamodb-lock-client AmazonDynamoDBLockClient.java; aws/aws-sdk-java-v2 SdkHttpConfigurationOption.java
  options: {socketTimeout: 30s, refreshPeriod: 1s}
  least: {socketTimeout: 1ms}
  outage:
    model: retry
    assumes: the AWS SDK's own retries are at most one heartbeat period apart, and it keeps one connection
    durations:
      {lease: LEASE_DURATION, safe-time: SAFE_TIME, renew: HEARTBEAT_PERIOD, rest-min: HEARTBEAT_PERIOD/100, rest: HEARTBEAT_PERIOD,
       timeout: SOCKETTIMEOUT}
    params: {versioned: "true", times-out: "true", gives-up: "true"}
  failover:
    model: poll
    assumes: the waiter sets additionalTimeToWaitForLock, without which it gives up after about one lease
    durations: {lease: LEASE_DURATION, renew: HEARTBEAT_PERIOD, poll: REFRESHPERIOD}
  causes:
    - kinds: [lost-response]
      advice: The heartbeat has changed the lock's version, so the next one fails its condition. No option prevents that.
    - kinds: [hang]
      from: SOCKETTIMEOUT
      option: socketTimeout
      advice: After its socketTimeout the AWS SDK sends the heartbeat again, and that copy fails its condition. Raise socketTimeout above the outage.
    - kinds: [silent]
      option: leaseDuration
      advice: A heartbeat waits for the AWS SDK's socketTimeout. Use a lease, and a safe time, that outlast it.
  tune:
    interval: heartbeat-period
    deadline: safe-time
    renewals: 4 # as the client's constructor advises
    partition: true
    notes: {safe-time: stop the work in the callback of withSessionMonitor}
