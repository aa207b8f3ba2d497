# Hooks for pre-commit. The suite is an argument, and not the files that changed:
# a change to a model matters to a suite that did not change.
- id: lockcheck
  name: lockcheck
  description: Checks a suite of distributed-lock protocols, by default locks.yaml or lockcheck.yaml if there is one
  entry: lockcheck compare
  args: [--if-exists, locks.yaml, lockcheck.yaml]
  language: golang
  always_run: true # a suite reads settings from files of any type, and notices deleted ones
  pass_filenames: false
  # Without this list, it would also run for the commit message, and after a commit or a checkout.
  stages: [pre-commit, pre-merge-commit, pre-push, manual]
  minimum_pre_commit_version: 3.2.0 # for these names
