# golangci-lint v2, which .ci/run applies to new code. TestArchitecture checks imports.
version: "2"
linters:
  default: none
  enable:
    - errcheck
    - govet
    - ineffassign
    - misspell
    - staticcheck
    - unconvert
    - unused
    - usetesting
  settings:
    staticcheck:
      # The defaults, without the optional refactorings meant for editors.
      checks: [all, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022, -QF1001, -QF1008]
    misspell:
      ignore-rules: [beleives] # a test of the spelling hints
    errcheck:
      exclude-functions:
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
        - io.WriteString
formatters:
  enable: [gofmt]
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
