# Builds lockcheck at this action's ref, caches the program, and runs a table or a
# suite. The build needs Go 1.21 or later, which fetches the toolchain in go.mod.
# The step fails if `lockcheck compare` does: by default, if a lock can lose data or get stuck.
name: lockcheck
description: Checks distributed-lock protocols, and reports unexpected results
inputs:
  protocols:
    description: The protocols, products or model files of a table, separated by commas
    default: ""
  suite:
    description: A suite, a YAML file, instead of protocols
    default: ""
  working-directory:
    description: The folder in which lockcheck runs
    default: .
  args:
    description: Further flags of lockcheck compare, separated by spaces or on lines of their own, such as --baseline locks.json, or --expect any for a table that only reports
    default: ""
outputs:
  sarif:
    description: The file with the results as SARIF, for an upload to code scanning, which needs write permission for security-events; empty if no check ran
    value: ${{ steps.compare.outputs.sarif }}
  junit:
    description: The file with the results as JUnit XML; empty if no check ran
    value: ${{ steps.compare.outputs.junit }}
runs:
  using: composite
  steps:
    - id: source
      shell: bash
      env:
        ACTION: ${{ github.action_path }}
      run: | # the key comes from the files, because a ref can move
        cd "$ACTION/../../.."
        hash=$(find go.mod go.sum checker cmd model out specs -type f -print0 | sort -z | xargs -0 git hash-object | git hash-object --stdin)
        echo "key=lockcheck-$RUNNER_OS-$RUNNER_ARCH-${ImageOS:-}-$hash" >> "$GITHUB_OUTPUT"
    - id: cache
      uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        key: ${{ steps.source.outputs.key }}
        path: ${{ runner.temp }}/lockcheck
    - if: steps.cache.outputs.cache-hit != 'true'
      shell: bash
      env:
        ACTION: ${{ github.action_path }}
      run: | # actions/setup-go exports GOTOOLCHAIN=local, and its Go may be too old
        GOTOOLCHAIN=auto go build -C "$ACTION/../../.." -buildvcs=false -o "$RUNNER_TEMP/lockcheck" ./cmd/lockcheck
    - if: steps.cache.outputs.cache-hit != 'true' # saved now, because the gate may fail
      uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        key: ${{ steps.source.outputs.key }}
        path: ${{ runner.temp }}/lockcheck
    - id: compare
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env: # inputs stay out of the script, where they could inject commands
        PROTOCOLS: ${{ inputs.protocols }}
        SUITE: ${{ inputs.suite }}
        ARGS: ${{ inputs.args }}
      run: |
        if [ "${PROTOCOLS:+set}" = "${SUITE:+set}" ]; then
          echo "lockcheck: give the action either protocols or suite" >&2
          exit 2
        fi
        reports=$(mktemp -d "$RUNNER_TEMP/lockcheck.XXXXXX") # a job may run several suites
        read -r -d '' -a args <<< "$ARGS" || true # read returns 1 at the end of input
        status=0
        "$RUNNER_TEMP/lockcheck" compare "${args[@]}" --report "sarif=$reports/lockcheck.sarif" --report "junit=$reports/lockcheck.xml" -- "${PROTOCOLS//, /,}$SUITE" || status=$?
        if [ -f "$reports/lockcheck.sarif" ]; then # an invalid model or suite has no reports
          echo "sarif=$reports/lockcheck.sarif" >> "$GITHUB_OUTPUT"
          echo "junit=$reports/lockcheck.xml" >> "$GITHUB_OUTPUT"
        fi
        exit "$status"
