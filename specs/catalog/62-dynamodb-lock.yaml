---
name: dynamodb-lock
aliases: [dynamodb]
spec: dynamodb-lock.murphi
title: Lock client with versions and heartbeats
family: single service
backend: DynamoDB
products: [Amazon DynamoDB lock client]
versions: dynamodb-lock-client 1.4
run-against: dynamodb-lock-client 1.4.0 on the emulator moto
# The client has no margin, so a check without latency would call a late heartbeat harmless.
durations: {lease-duration: 20s, heartbeat-period: 5s, travel: 10ms}
sources:
  lease-duration: &file awslabs/amazon-dynamodb-lock-client src/main/java/com/amazonaws/services/dynamodbv2/AmazonDynamoDBLockClientOptions.java
  heartbeat-period: *file
faults: "pause,crash"
not-applicable:
  clock-jump:
    reason: the lock client uses a monotonic clock
    source: awslabs/amazon-dynamodb-lock-client src/main/java/com/amazonaws/services/dynamodbv2/util/LockClientUtils.java
conditions:
  - {when: {guard: reject-lower}, assumes: "the acquiring put raises a counter in the item, and the item is never deleted"}
verdict: unsafe
recipe: version-check
language: java
notes:
  - A partition never gives two holders, but a write sent just before isExpired() turns true can land after the next holder's.
assumes: {that: the holder stops as soon as isExpired() is true}
token: "Write your own lock client: its acquiring put raises the token, and it never deletes the item."
repairs:
  - {params: {guard: in-store}, title: "put a new random value in withAdditionalAttributes for each grant, and write with TransactWriteItems and a ConditionCheck that the lock item still has it. Read with ConsistentRead"}
  - {params: {guard: reject-lower}, title: "write your own lock client: the acquiring put raises a counter that storage checks, and the item is never deleted"}
  - {params: {holder-timer: request}, title: start the holder's timer before the request}
  - {params: {waiter-timer: response}, title: start the waiter's timer after the response}
  - {params: {on-unavailable: expires}, title: turn holdLockOnServiceUnavailable off}
limits:
  - {flag: lease-duration, min: 2*HEARTBEAT_PERIOD, refused: "the lock client rejects a lease of less than two heartbeat periods"}
caveats:
  - kind: precondition
    when: {guard: in-store}
    assumes: each write checks a value that is new for each acquisition
    text: ownerName is the same for all holds of a client.
  - kind: assumed
    faults: [crash]
    properties: [recoverable]
    assumes: a caller waits a whole lease in acquireLock
    text: One that gives up sooner, as with shouldSkipBlockingWait, may never get a crashed holder's lock.
takeover:
  retry: REFRESHPERIOD
  waits:
    - {after: [exit], within: 0s}
---
name: dynamodb-lock-in-store
spec: dynamodb-lock.murphi
title: Each write checks the lock item
family: single service
backend: DynamoDB
params: {guard: in-store}
durations: {lease-duration: 20s, heartbeat-period: 5s, travel: 10ms}
sources:
  lease-duration: &file awslabs/amazon-dynamodb-lock-client src/main/java/com/amazonaws/services/dynamodbv2/AmazonDynamoDBLockClientOptions.java
  heartbeat-period: *file
verdict: safe
remark: ownerName is the same for all holds of a client, so check a random value that each acquisition puts in withAdditionalAttributes.
weakened:
  - {params: {guard: none}, title: storage accepts every write, violated: [no-stale-write]}
limits:
  - {flag: lease-duration, min: 2*HEARTBEAT_PERIOD, refused: "the lock client rejects a lease of less than two heartbeat periods"}
caveats:
  - kind: assumed
    faults: [crash]
    properties: [recoverable]
    assumes: a caller waits a whole lease in acquireLock
    text: One that gives up sooner, as with shouldSkipBlockingWait, may never get a crashed holder's lock.
