<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
  <testsuite name="plain lease" package="suite.yaml" id="0" timestamp="2001-09-09T01:46:40" hostname="localhost" tests="3" failures="1" errors="0" skipped="0" time="0.250">
    <properties>
      <property name="tool" value="lockcheck test"></property>
      <property name="command" value="lockcheck check ttl --faults pause,delay"></property>
      <property name="verdict" value="unsafe"></property>
      <property name="model" value="ttl.murphi 00000000000000000000000000000000000000000000000000000000000000ab"></property>
      <property name="states" value="1234"></property>
      <property name="transitions" value="5678"></property>
      <property name="depth" value="17"></property>
    </properties>
    <testcase name="whole check" classname="suite.yaml.plain lease" time="0.250"></testcase>
    <testcase name="no-stale-write" classname="suite.yaml.plain lease" time="0.000">
      <failure message="an old holder can overwrite a newer holder&#39;s data (no-stale-write, after 11 steps, with 1 fault: pause); the suite expects SAFE." type="verdict"><![CDATA[Storage applied a write of an older grant after a write of a newer one.

1. C1 Acquire(c1): c1 is granted the lock with token 1
2. C2 Learn(c1): c1 learns of the grant and believes
3. fault pause: Pause(c1): c1 stops
4. Expire(c1): the lease of c1 runs out; c1 is not told
5. C1 Acquire(c2): c2 is granted the lock with token 2
6. C2 Learn(c2): c2 learns of the grant and believes
7. C3 Send(c2): c2 sends its write with token 2
8. D1 Deliver(c2): the write of c2 reaches storage, token 2
9. Resume(c1): c1 goes on, and does not know how long it was away
10. C3 Send(c1): c1 sends its write with token 1
11. D1 Deliver(c1): the write of c1 reaches storage, token 1 <-- VIOLATION

Again: lockcheck check ttl --faults pause,delay
]]></failure>
    </testcase>
    <testcase name="grant-exclusion" classname="suite.yaml.plain lease" time="0.000"></testcase>
    <system-out><![CDATA[warning: states: 1234, in the baseline 1230
]]></system-out>
    <system-err></system-err>
  </testsuite>
  <testsuite name="with tokens" package="suite.yaml" id="1" timestamp="2001-09-09T01:46:40" hostname="localhost" tests="2" failures="0" errors="0" skipped="0" time="1.500">
    <properties>
      <property name="tool" value="lockcheck test"></property>
      <property name="command" value="lockcheck check ttl-fencing"></property>
      <property name="verdict" value="safe"></property>
      <property name="model" value="ttl.murphi 00000000000000000000000000000000000000000000000000000000000000ab"></property>
      <property name="states" value="9007199254740993"></property>
      <property name="transitions" value="21"></property>
      <property name="depth" value="9"></property>
    </properties>
    <testcase name="no-stale-write" classname="suite.yaml.with tokens" time="1.500"></testcase>
    <testcase name="recoverable" classname="suite.yaml.with tokens" time="0.000"></testcase>
    <system-out></system-out>
    <system-err></system-err>
  </testsuite>
  <testsuite name="five nodes" package="suite.yaml" id="2" timestamp="2001-09-09T01:46:40" hostname="localhost" tests="3" failures="0" errors="1" skipped="2" time="600.000">
    <properties>
      <property name="tool" value="lockcheck test"></property>
      <property name="command" value="lockcheck check redlock --nodes 5"></property>
      <property name="verdict" value="incomplete"></property>
      <property name="model" value="ttl.murphi 00000000000000000000000000000000000000000000000000000000000000ab"></property>
      <property name="states" value="20123"></property>
      <property name="transitions" value="21"></property>
      <property name="depth" value="9"></property>
    </properties>
    <testcase name="no-stale-write" classname="suite.yaml.five nodes" time="600.000">
      <skipped message="the limit on states was reached (20000)"></skipped>
    </testcase>
    <testcase name="recoverable" classname="suite.yaml.five nodes" time="0.000">
      <skipped message="the limit on states was reached (20000)"></skipped>
    </testcase>
    <testcase name="the check is decided" classname="suite.yaml.five nodes" time="0.000">
      <error message="not decided: the limit on states was reached (20000)" type="incomplete"></error>
    </testcase>
    <system-out></system-out>
    <system-err></system-err>
  </testsuite>
  <testsuite name="the last one" package="suite.yaml" id="3" timestamp="2001-09-09T01:46:40" hostname="localhost" tests="2" failures="0" errors="1" skipped="1" time="0.000">
    <properties>
      <property name="tool" value="lockcheck test"></property>
      <property name="command" value="lockcheck check etcd"></property>
    </properties>
    <testcase name="whole check" classname="suite.yaml.the last one" time="0.000">
      <skipped message="interrupted before it began"></skipped>
    </testcase>
    <testcase name="the check is decided" classname="suite.yaml.the last one" time="0.000">
      <error message="not decided: interrupted before it began" type="incomplete"></error>
    </testcase>
    <system-out></system-out>
    <system-err></system-err>
  </testsuite>
  <testsuite name="own model" package="suite.yaml" id="4" timestamp="2001-09-09T01:46:40" hostname="localhost" tests="2" failures="0" errors="0" skipped="0" time="0.000">
    <properties>
      <property name="tool" value="lockcheck test"></property>
      <property name="command" value="lockcheck check counter.m"></property>
      <property name="verdict" value="unsafe"></property>
      <property name="model" value="counter.m 00000000000000000000000000000000000000000000000000000000000000cd"></property>
      <property name="states" value="2"></property>
      <property name="transitions" value="2"></property>
      <property name="depth" value="1"></property>
    </properties>
    <testcase name="whole check" classname="suite.yaml.own model" time="0.000"></testcase>
    <testcase name="no-run-time-error" classname="suite.yaml.own model" time="0.000">
      <system-out><![CDATA[UNSAFE, as in the baseline: the model has a run-time error (no-run-time-error, after 2 steps, without any fault).]]></system-out>
    </testcase>
    <system-out><![CDATA[warning: rule down is never taken, the baseline has it taken
]]></system-out>
    <system-err></system-err>
  </testsuite>
  <testsuite name="known to be broken" package="suite.yaml" id="5" timestamp="2001-09-09T01:46:40" hostname="localhost" tests="3" failures="2" errors="0" skipped="0" time="0.000">
    <properties>
      <property name="tool" value="lockcheck test"></property>
      <property name="command" value="lockcheck check ttl --guard none"></property>
      <property name="verdict" value="safe"></property>
      <property name="model" value="ttl.murphi 00000000000000000000000000000000000000000000000000000000000000ab"></property>
      <property name="states" value="9007199254740993"></property>
      <property name="transitions" value="21"></property>
      <property name="depth" value="9"></property>
    </properties>
    <testcase name="whole check" classname="suite.yaml.known to be broken" time="0.000">
      <failure message="verdict: SAFE, expected UNSAFE." type="verdict"><![CDATA[
Again: lockcheck check ttl --guard none
]]></failure>
    </testcase>
    <testcase name="no-stale-write" classname="suite.yaml.known to be broken" time="0.000"></testcase>
    <testcase name="recoverable" classname="suite.yaml.known to be broken" time="0.000">
      <failure message="recoverable: holds, expected violated." type="property"><![CDATA[
Again: lockcheck check ttl --guard none
]]></failure>
    </testcase>
    <system-out></system-out>
    <system-err></system-err>
  </testsuite>
  <testsuite name="too large, and known to be" package="suite.yaml" id="6" timestamp="2001-09-09T01:46:40" hostname="localhost" tests="2" failures="0" errors="0" skipped="2" time="0.000">
    <properties>
      <property name="tool" value="lockcheck test"></property>
      <property name="command" value="lockcheck check zkqueue"></property>
      <property name="verdict" value="incomplete"></property>
      <property name="model" value="ttl.murphi 00000000000000000000000000000000000000000000000000000000000000ab"></property>
      <property name="states" value="20123"></property>
      <property name="transitions" value="21"></property>
      <property name="depth" value="9"></property>
    </properties>
    <testcase name="no-stale-write" classname="suite.yaml.too large, and known to be" time="0.000">
      <skipped message="the limit on states was reached (20000)"></skipped>
    </testcase>
    <testcase name="recoverable" classname="suite.yaml.too large, and known to be" time="0.000">
      <skipped message="the limit on states was reached (20000)"></skipped>
    </testcase>
    <system-out></system-out>
    <system-err></system-err>
  </testsuite>
</testsuites>
