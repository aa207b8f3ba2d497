# For a .gitlab-ci.yml. LOCKCHECK is the address of lockcheck's repository, and REF
# a tag or branch of it. Merge requests show the results as tests.
lockcheck:
  image: golang:1.26
  script:
    - git clone --depth 1 --branch "$REF" "$LOCKCHECK" /tmp/lockcheck
    - (cd /tmp/lockcheck && GOTOOLCHAIN=auto go build -buildvcs=false -o /usr/local/bin/lockcheck ./cmd/lockcheck)
    - lockcheck compare locks.yaml --report junit=lockcheck.xml
  artifacts:
    when: always
    reports:
      junit: lockcheck.xml
