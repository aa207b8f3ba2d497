# Runs the functions step_NAME of .ci/run, in turn or side by side. The first failure ends all.

scripts=$PWD/.ci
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

# tests_without_skips EXCUSE GO-TEST-ARGS... also fails if a whole test or script is skipped, unless the
# reason matches the regular expression EXCUSE. So a level or a missing program cannot drop it from CI.
tests_without_skips() {
	local events
	events=$(mktemp -p "$work")
	"$scripts/tool" gotestsum --format standard-quiet --hide-summary skipped --jsonfile "$events" -- "${@:2}"
	awk -v excuse="$1" -f "$scripts/skipped.awk" "$events"
}
