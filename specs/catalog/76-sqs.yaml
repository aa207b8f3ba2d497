---
name: sqs
spec: sqs.murphi
title: Message hidden by a visibility timeout
keywords: [runs twice, duplicate job]
family: single service
backend: Amazon SQS
products: [Amazon SQS standard queues]
versions: SQS API 2012-11-05
durations: {visibility-timeout: 30s}
sources:
  visibility-timeout: boto/botocore botocore/data/sqs/2012-11-05/service-2.json
conditions:
  - {when: {handler: idempotent}, assumes: the handler stores the message ID in the same transaction as its effect}
refuses:
  workload: &no-data "it asks only whether a message has its effect twice, which --handler idempotent prevents"
  reads: *no-data
  guard: *no-data
  write-timeout: *no-data
  outage: it depends on how your own code retries an extension
verdict: unsafe
assumes: {that: buffering and work end within the visibility timeout, unless: {hold: overruns}, untimed: true}
remark: A standard queue can deliver a message twice whatever the timeout; see --faults duplicate.
remark-suggests: [duplicate]
repairs:
  - {params: {handler: idempotent}, title: "store the message ID under a unique key, in the same transaction as the effect"}
  - {params: {extend: from-receipt}, title: "call ChangeMessageVisibility at every half of the timeout, for buffered and running messages"}
caveats:
  - {kind: precondition, when: {handler: plain}, unless: {extend: "off"}, assumes: "your own code calls ChangeMessageVisibility, as the SDK does not, and is done within the 12 hours for which SQS extends"}
  - {kind: assumed, when: {handler: plain}, assumes: "SQS delivers no copy of its own, which a standard queue may do: --faults duplicate"}
takeover:
  waits:
    - {within: VISIBILITY_TIMEOUT}
