# Runs the functions step_NAME of .ci/run, in turn or side by side. The first failure ends all.

work=$(mktemp -d)
job_logs=() # of the running background jobs, by process id

clean_up() {
	local job
	for job in "${!job_logs[@]}"; do # another step failed, or the run was interrupted
		kill -- "-$job" 2>/dev/null || true
		wait "$job" || true
		echo "Stopped early:"
		grep '^== ' "${job_logs[job]}" || true
	done
	chmod -R u+w "$work"
	rm -rf "$work"
}
trap clean_up EXIT

fail() {
	echo "$*" >&2
	exit 1
}

run_steps() {
	local step TIMEFORMAT
	for step; do
		declare -F "step_$step" >/dev/null || fail "unknown step: $step"
	done
	for step; do
		printf '\n== %s\n' "$step"
		TIMEFORMAT="== $step took %0R s (CPU: %0U s user, %0S s system)"
		time ("step_$step")
	done
}

# start_job NICENESS STEP... runs in the background. It uses a copy of the checkout, because
# some steps generate files that others must not see.
start_job() {
	local copy=$work/job-$2
	cp -R . "$copy"
	set -m # the job gets a process group, so that the trap can end all of it
	(
		cd "$copy" || exit
		renice -n "$(($(nice) + $1))" -p "$BASHPID" >/dev/null
		run_steps "${@:2}"
	) </dev/null >"$copy.log" 2>&1 &
	job_logs[$!]=$copy.log
	set +m
}

# wait_for_jobs polls, because wait -n overlooks a job that has ended before the call.
wait_for_jobs() {
	local job status
	while [ ${#job_logs[@]} -gt 0 ]; do
		sleep 0.2
		for job in "${!job_logs[@]}"; do
			if kill -0 "$job" 2>/dev/null; then
				continue
			fi
			status=0
			wait "$job" || status=$?
			cat "${job_logs[job]}"
			unset 'job_logs[job]'
			[ "$status" = 0 ] || fail "the last step above failed"
		done
	done
}

# test_pattern TEST... prints a value for go test -run that matches exactly these tests or subtests.
test_pattern() {
	printf '^%s$\n' "$@" | sed 's,/,$/^,g' | paste -sd '|'
}

# named_tests TEST... -- GO-TEST-ARGS... also fails if a test is missing or skipped, so that
# renaming one does not drop it from CI.
named_tests() {
	local names=() name output
	while [ "$1" != -- ]; do
		names+=("$1")
		shift
	done
	output=$(go test -v -count 1 -timeout 30m -run "$(test_pattern "${names[@]}")" "${@:2}" 2>&1) || fail "$output"
	for name in "${names[@]}"; do
		grep -F -e "--- PASS: $name (" <<<"$output" || fail "$output"$'\n'"$name did not run"
	done
	# A test also passes if its subtests skip, as they may on a busy machine.
	grep -F -e '--- SKIP' <<<"$output" || true
}
