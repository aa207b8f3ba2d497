# For a .gitlab-ci.yml. LOCKCHECK is the address of lockcheck's repository, and REF
# a commit or tag of it, which is built once. Merge requests show the results as tests.
lockcheck:
  image: golang:1.26
  before_script: []  # your default one may not run in this image
  # If your pipeline has no stage named test, add "stage: NAME" here.
  # If your test job has rules, copy them here, so both run in one pipeline.
  cache: {key: lockcheck-$REF, paths: [.lockcheck], when: always}
  script:
    - |
      if [ ! -x ".lockcheck/$REF" ]; then
        src=$(mktemp -d)
        git clone --quiet "$LOCKCHECK" "$src"
        git -C "$src" checkout --quiet "$REF"
        GOTOOLCHAIN=auto go build -C "$src" -buildvcs=false \
          -o "$CI_PROJECT_DIR/.lockcheck/$REF" ./cmd/lockcheck
      fi
    - .lockcheck/$REF compare locks.yaml --report junit=lockcheck.xml
  artifacts:
    when: always
    reports:
      junit: lockcheck.xml
