# The names in a program that its product's model does not cover; see Uncovered in uncovered.go.
# A name counts anywhere in a file, so list no common word.

- entries: [redisson, redisson-fenced]
  source: redisson/redisson api/RedissonClient.java, api/LockOptions.java and config/Config.java
  uncovered:
    - names: [getFairLock, getNonReentrantFairLock]
      does: creates a fair lock, in whose queue a dead waiter can block the others for 5 minutes
      affects: takeover
      advice: &plain-lock use getLock
    - names: [getSpinLock]
      does: creates a lock whose waiters sleep between attempts
      affects: takeover
      advice: *plain-lock
    - &read-lock
      names: [readLock]
      beside: [RReadWriteLock, getReadWriteLock]
      does: gives a lock that several clients can hold at once
      affects: safety
      advice: write only under the exclusive lock
    - names: [getMultiLock, getRedLock, RedissonMultiLock, RedissonRedLock]
      does: combines several locks
      affects: safety
      advice: for a lock on a majority of servers, check redlock

- entries: [spring-redis]
  source: spring-projects/spring-integration RedisLockRegistry.java
  uncovered:
    - names: [setRenewalTaskScheduler]
      does: keeps renewing a lock whose unlock() has failed
      affects: recovery
      flag: renewal
      value: checked
    - &retry-delay
      names: [setIdleBetweenTries]
      does: changes how long a waiter sleeps between attempts
      affects: takeover
      flag: retry-delay

- entries: [redislock]
  source: bsm/redislock redislock.go
  uncovered:
    - {<<: *retry-delay, names: [LinearBackoff, ExponentialBackoff], beside: [RetryStrategy]}

- entries: [redis-semaphore]
  source: swarthy/redis-semaphore src/mutex/acquire.ts
  uncovered:
    - {<<: *retry-delay, names: [retryInterval]}

- entries: [laravel]
  source: laravel/framework src/Illuminate/Cache/Lock.php
  uncovered:
    - {<<: *retry-delay, names: [betweenBlockedAttemptsSleepFor]}

- entries: [symfony]
  source: symfony/symfony src/Symfony/Component/Lock/SharedLockInterface.php
  uncovered:
    - {<<: *read-lock, names: [acquireRead], beside: []}

- entries: [redsync]
  source: go-redsync/redsync redsync.go
  uncovered:
    - {<<: *retry-delay, names: [WithRetryDelay, WithRetryDelayFunc]}
    - {<<: *retry-delay, names: [SetRetryDelay, SetRetryDelayFunc], beside: [redsync]}
    - names: [WithGenValueFunc, SetGenValueFunc]
      does: may give two clients the same value, with which a failed attempt deletes the holder's keys
      affects: safety
      advice: remove it
    - names: [WithFailFast]
      does: lets Lock retry before a failed attempt's release has arrived, which then deletes the holder's keys
      affects: safety
      defaults: ["false"]
      advice: remove it
    - {names: [WithSetNXOnExtend], does: lets Extend set a key that has expired, affects: safety, flag: extend, value: reacquire}
    - &drift {names: [WithDriftFactor, SetDriftFactor], does: changes the margin for clock drift, affects: safety, flag: margin, defaults: ["0.01"]}
    - {names: [WithTimeoutFactor], does: changes how long an attempt waits for a node, affects: safety, flag: max-wait, defaults: ["0.05"]}

- entries: [node-redlock]
  source: mike-marcacci/node-redlock src/index.ts
  uncovered:
    - {<<: *retry-delay, names: [retryDelay, retryJitter], beside: [Redlock]}
    - {<<: *drift, names: [driftFactor], beside: [Redlock]}
    - names: [retryCount]
      beside: [Redlock]
      does: changes how long a waiter's own keys can block its retries, which has no bound with -1
      affects: takeover
      advice: remove it, and call acquire() again when it gives up

- entries: [redlock-rb]
  source: leandromoreira/redlock-rb lib/redlock/client.rb
  uncovered:
    - {<<: *retry-delay, names: [retry_delay, retry_jitter], beside: [Redlock]}
    - {names: [redis_timeout], beside: [Redlock], does: changes how long an attempt waits for each node in turn, affects: safety, flag: max-wait, defaults: ["0.1"]}

- entries: [zookeeper, curator]
  source: apache/curator recipes/locks/InterProcessReadWriteLock.java
  uncovered:
    - {<<: *read-lock, beside: [InterProcessReadWriteLock]}

- entries: [kazoo]
  source: python-zk/kazoo kazoo/recipe/lock.py
  uncovered:
    - {<<: *read-lock, names: [ReadLock], beside: []}

- entries: [pg-advisory, pg-advisory-same-session, pg-advisory-pooled, shedlock-jdbc, row-lease, row-lease-in-store, row-lease-plain-check, liquibase]
  source: "PostgreSQL manual, Write Ahead Log: Settings"
  uncovered:
    - &lost-commits
      names: [synchronous_commit]
      of-server: true
      does: lets a restart of the database lose its last commits
      affects: safety
      faults: [restart]
      defaults: ["on", "true", "yes", "1", remote_write, remote_apply, local]
      advice: set it to on
    - names: [synchronous_commit]
      of-server: true
      does: lets a commit return before a standby has it
      affects: safety
      faults: [failover]
      defaults: ["on", "true", "yes", "1", remote_write, remote_apply]
      flag: replication
      value: asynchronous

- entries: [mysql, shedlock-jdbc, row-lease, row-lease-in-store, row-lease-plain-check, liquibase]
  source: MySQL manual, InnoDB Startup Options and System Variables
  uncovered:
    - {<<: *lost-commits, names: [innodb_flush_log_at_trx_commit], defaults: ["1", "3"], advice: set it to 1}
