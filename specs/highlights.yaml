# The steps that set a variant apart, by spec. See the type Highlight.
ttl.murphi:
  - {when: {token: second-command}, rules: [Count, CountAnew], remark: the token is fetched after the grant}
  - {when: {token: snowflake}, rules: [Generate], remark: the token comes from a clock}
  - {when: {token: random}, rules: [Draw]}
  - {when: {shows: present-token}, rules: [Tell], remark: it replaces the token of the grant}
  - {when: {renewal: unchecked}, rules: [ProlongOther], remark: a renewal does not check the owner}
  - {when: {release: blind}, rules: [Free, FreeLate], if-harmful: true, remark: a release does not check the owner}
  - {when: {release: two-step}, rules: [Match]}
  - {when: {release: two-step}, rules: [Free, FreeLate], if-harmful: true, remark: the owner was checked in an earlier request}
  - {when: {release: compare-client}, rules: [FreeLate], if-harmful: true, remark: it compares only the client's id}
  - {when: {workload: two-resources, guard: reject-lower}, rules: [Apply], remark: each resource has its own highest token}
redlock.murphi:
  - {when: {check: none}, rules: [Begin], if-harmful: true, remark: it does not check the time}
  - {when: {check: late-timer}, rules: [Begin], if-harmful: true, remark: its timer starts after the replies}
  - {when: {margin-sign: added}, rules: [Begin], remark: it adds the drift margin to its validity}
  - {when: {partial: leaves}, rules: [GiveUp], remark: it does not release them}
  - {when: {straggler: late}, rules: [GiveLate]}
  - {when: {release: blind}, rules: [DropBlindly], if-harmful: true, remark: a release does not check the owner}
  - {when: {extend: reacquire}, rules: [Prolong], remark: an extension sets expired keys again}
etcd.murphi:
  - {when: {token: mixed}, rules: [SeeRevision], remark: that revision is its token}
  - {when: {token: mixed}, rules: [SeeOwn], remark: its token is the revision of its own key}
zkqueue.murphi:
  - {rules: [TimeOutRead], remark: "once it runs again, that takes up to {reconnect}"}
  - {when: {recheck: "no"}, rules: [Trust], remark: it confirms neither its place nor its session}
  - {when: {repair: "no"}, rules: [Lose], remark: a client never looks for a znode whose response it missed}
  - {when: {resend: "no"}, rules: [Lose], remark: a lost delete is not retried}
  - {when: {interrupt: forgets}, rules: [Interrupt], remark: it leaves its znode behind}
  - {when: {session: recreated}, rules: [Recreate], remark: the job is not told}
  - {when: {lost: timer-keeps-node}, rules: [GiveUpSession], remark: it keeps using that session's znode}
  - {when: {token: sequence}, rules: [RemoveParent], remark: they are the tokens}
chubby.murphi:
  - {rules: [EndDelay], remark: until now the service would not grant the lock again}
semaphore.murphi:
  - {rules: [Learn], if-harmful: true, remark: "a job that has lost its permit still counts until it ends"}
pg-advisory.murphi:
  - {when: {pooler: transaction, scope: session}, rules: [Acquire], remark: "in transaction mode, the pooler shares sessions among clients"}
