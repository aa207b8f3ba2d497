# Which loop models describe which entries; see group in checker/internal/availability.
# Durations are expressions over those of the entry's spec.

- entries: [k8s-lease, k8s-lease-fencing, k8s-lease-early-release]
  source: kubernetes/client-go tools/leaderelection/leaderelection.go
  # Below that, followers miss renewals, because the record's times are whole seconds.
  least: {retry-period: 1s}
  outage:
    model: deadline
    durations: {lease: "floor(LEASE_DURATION, 1s)", renew: RETRY_PERIOD, retry: RETRY_PERIOD, deadline: RENEW_DEADLINE}
  failover:
    model: poll
    durations: {lease: "floor(LEASE_DURATION, 1s)", renew: RETRY_PERIOD, poll: 2.2*RETRY_PERIOD}
  tune: {interval: leader-elect-retry-period, deadline: leader-elect-renew-deadline, lease: leader-elect-lease-duration, partition: true}

- entries: [etcd, etcd-go, etcdctl]
  source: etcd-io/etcd client/v3/lease.go, grpc/grpc-go backoff/backoff.go
  least: {ttl: 2s}
  outage:
    model: reconnect
    assumes: the client uses gRPC's default backoff
    # 1s, then times 1.6 with a jitter of 20%, up to 120s.
    durations:
      {lease: TTL, renew-min: RENEW, renew: RENEW + POLL, wait1-min: 1s, wait1: 1s, wait2: 1.92s, wait3: 3.072s, wait4: 4.916s,
       wait5: 7.865s, wait6: 12.583s, wait7: 20.133s, wait8: 32.213s, wait9: 51.54s, wait10: 82.464s, wait11: 131.942s, wait12: 144s}
    params: {jitter: 33.34%}
  failover:
    model: expire
    durations: {lease: TTL, renew: RENEW + POLL, lag: 500ms}
  tune: {lease: ttl}

- entries: [zookeeper, curator]
  source: apache/zookeeper ClientCnxn.java, ExpiryQueue.java
  least: {session-timeout: 4s}
  outage:
    model: reconnect
    assumes: the holder keeps working while it is disconnected (SUSPENDED)
    durations: {lease: &granted "min(SESSION_TIMEOUT, MAX_SESSION_TIMEOUT)", renew: RENEW, wait1: RECONNECT, notice: NOTICE}
    params: {jitter: 53%, times-out: "true"}
  failover: &zookeeper
    model: expire
    assumes: tickTime is at most 2s, or a twentieth of maxSessionTimeout
    durations: {lease: *granted, renew: RENEW, lag: "max(2s, MAX_SESSION_TIMEOUT/20)"}
  tune: {lease: sessionTimeoutMs}

- entries: [kazoo]
  source: python-zk/kazoo kazoo/protocol/connection.py, kazoo/retry.py
  least: {session-timeout: 4s}
  outage:
    model: reconnect
    assumes: connection_retry has its defaults, and the holder keeps working while it is disconnected (SUSPENDED)
    durations: {lease: *granted, renew: RENEW, wait1-min: 60ms, wait1: 140ms, notice: NOTICE}
    params: {compound: "true", times-out: "true"}
  failover: *zookeeper
  tune: {lease: session_timeout}

- entries: [consul, consul-check-session, consul-go]
  source: hashicorp/consul api/lock.go, api/session.go
  least: {lease: 10s}
  outage:
    model: retry
    assumes: the holder uses api.Lock with MonitorRetries 0, so it gives up at the first failed call, whatever the TTL
    durations: {lease: LEASE, renew: RENEW, rest: 1s, detection: DETECTION}
    params: {monitor: "true", health-check: health-check=serf}
  failover:
    model: expire
    assumes: the server ends a session after twice its TTL, or earlier if the whole machine dies and has a health check
    durations: {lease: 2*LEASE, renew: RENEW, lock-delay: LOCKED, retry: 5s, detection: DETECTION}
    params: {delays: "true", health-check: health-check=serf}
  tune: {lease: SessionTTL}

- entries: [redisson, redisson-fenced]
  source: redisson/redisson RenewalTask.java, RedisExecutor.java, BaseConfig.java, RedissonLock.java
  # Its timers fire up to 100ms late.
  outage:
    model: retry
    assumes: the retry and reconnection options have the defaults of 3.52
    durations:
      {lease: TTL, renew-min: RENEW, renew: RENEW + 100ms, first-retry-min: 500ms, first-retry: 1.1s, retry-min: 1s, retry: 2.1s,
       rest-min: RENEW, rest: RENEW + 2.2s, backoff: 200ms, backoff-max: 10.1s}
    params: {retries: "4", persistent: "true"}
  failover:
    model: expire
    durations: {lease: TTL, renew: RENEW + 100ms}
  tune: {lease: lockWatchdogTimeout}

- entries: [bullmq]
  source: taskforcesh/bullmq lock-manager.ts, redis-connection.ts, moveStalledJobsToWait.lua
  options: {stalledInterval: 30s}
  outage:
    model: reconnect
    assumes: the worker uses BullMQ's default retryStrategy
    durations: {lease: TTL, renew-min: RENEW/2, renew: RENEW, wait1: 1s, wait7: 1.097s, wait8: 2.981s, wait9: 8.103s, wait10: 20s}
  failover:
    model: stalled
    assumes: skipStalledCheck is off, and the job is within maxStalledCount and waits for two checks that are stalledInterval apart
    durations: {lease: TTL, renew: RENEW, interval: STALLEDINTERVAL}
  tune: {interval: stalledInterval, lease: lockDuration}

- entries: [patroni]
  source: patroni/patroni patroni/ha.py, patroni/utils.py, patroni/dcs/etcd.py
  # Patroni lowers loop_wait and retry_timeout to fit the ttl. It makes no attempt in the
  # last second of retry_timeout.
  outage:
    model: deadline
    assumes: the DCS is etcd, and failsafe_mode is off
    durations:
      lease: TTL
      renew: &loop-wait "max(1s, min(LOOP_WAIT, TTL - 2*RETRY_TIMEOUT))"
      deadline: "min(RETRY_TIMEOUT, floor((TTL - 1s)/2, 1s)) - 1s"
      retry-min: 100ms
      retry: 1.8s
  failover:
    model: expire
    assumes: a replica notices by its next cycle; the time to query the other members and to promote is not included
    durations: {lease: TTL, renew: *loop-wait, lag: 500ms, notice: *loop-wait}
  tune: {interval: loop_wait, deadline: retry_timeout, lease: ttl, partition: true}

- entries: [dynamodb-lock, dynamodb-lock-in-store]
  source: awslabs/amazon-dynamodb-lock-client AmazonDynamoDBLockClient.java
  outage:
    model: retry
    assumes: the AWS SDK's own retries are at most one heartbeat period apart
    durations: {lease: SAFE_TIME, renew: HEARTBEAT_PERIOD, rest-min: HEARTBEAT_PERIOD/100, rest: HEARTBEAT_PERIOD}
  failover:
    model: poll
    assumes: refreshPeriod is 1s, its default
    durations: {lease: LEASE_DURATION, renew: HEARTBEAT_PERIOD, poll: 1s}
  # The client refuses to start its heartbeat thread with a lease shorter than two periods.
  tune: {lease: leaseDuration, renewals: 2, partition: true}
