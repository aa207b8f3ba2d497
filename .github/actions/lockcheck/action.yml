# Builds lockcheck at this action's ref and runs a suite. It uses no other action
# and uploads nothing. It needs Go 1.21 or later, which fetches the toolchain in
# go.mod. The step fails if `lockcheck compare` does.
name: lockcheck
description: Checks a suite of distributed-lock protocols, and reports unexpected results
inputs:
  suite:
    description: The suite, a YAML file
    required: true
  args:
    description: Further flags of lockcheck compare, separated by spaces or on lines of their own, such as --baseline locks.json
    default: ""
outputs:
  sarif:
    description: The file with the results as SARIF, for an upload to code scanning
    value: ${{ steps.compare.outputs.sarif }}
  junit:
    description: The file with the results as JUnit XML
    value: ${{ steps.compare.outputs.junit }}
runs:
  using: composite
  steps:
    - id: compare
      shell: bash
      env: # inputs stay out of the script, where they could inject commands
        SUITE: ${{ inputs.suite }}
        ARGS: ${{ inputs.args }}
        ACTION: ${{ github.action_path }}
      run: |
        # actions/setup-go exports GOTOOLCHAIN=local, and its Go may be too old.
        (cd "$ACTION/../../.." && GOTOOLCHAIN=auto go build -buildvcs=false -o "$RUNNER_TEMP/lockcheck" ./cmd/lockcheck)
        reports=$(mktemp -d "$RUNNER_TEMP/lockcheck.XXXXXX") # a job may run several suites
        echo "sarif=$reports/lockcheck.sarif" >> "$GITHUB_OUTPUT"
        echo "junit=$reports/lockcheck.xml" >> "$GITHUB_OUTPUT"
        read -r -d '' -a args <<< "$ARGS" || true # read returns 1 at the end of input
        "$RUNNER_TEMP/lockcheck" compare "${args[@]}" --report "sarif=$reports/lockcheck.sarif" --report "junit=$reports/lockcheck.xml" -- "$SUITE"
