# shellcheck shell=bash
# Throwaway Temporal and S3 servers for the scripts in this directory. Everything
# that `start` starts ends with the script, and $work is removed.

# The servers are reached at $ip, on nine ports from $PORT on.
ip=127.0.0.1
port=${PORT:-17233}
work=$(mktemp -d)
sockets=()
declare -A pid

cleanup() {
	local running
	mapfile -t running < <(jobs -pr)
	{ kill -KILL "${running[@]}"; wait; } 2>/dev/null || true
	rm -rf "$work" "${sockets[@]}"
}
trap cleanup EXIT

fail() {
	echo "${0##*/}: $*" >&2
	exit 2
}

for tool in temporal weed curl; do
	command -v "$tool" >/dev/null || fail "$tool is not installed; see docs/reference/proofs.md"
done

# Keep the user's real accounts out of reach.
unset "${!AWS_@}" "${!TEMPORAL_@}"
export AWS_ACCESS_KEY_ID=lockcheck AWS_SECRET_ACCESS_KEY=lockcheck AWS_EC2_METADATA_DISABLED=true \
	AWS_CONFIG_FILE=/dev/null AWS_SHARED_CREDENTIALS_FILE=/dev/null TEMPORAL_CONFIG_FILE=/dev/null \
	NO_PROXY='*' no_proxy='*'

# start NAME COMMAND... runs a command in the background, in a process group of its
# own so that Ctrl-C does not reach it.
start() {
	mkdir -p "$work/$1"
	: >"$work/$1.log"
	set -m
	TMPDIR=$work/$1 "${@:2}" </dev/null >>"$work/$1.log" 2>&1 &
	pid[$1]=$!
	set +m
}

# await NAME PATTERN waits until a command has logged the pattern.
await() {
	until grep -qE "$2" "$work/$1.log"; do
		kill -0 "${pid[$1]}" 2>/dev/null || fail "$1 has exited: $(tail -n 5 "$work/$1.log")"
		sleep 0.2
	done
}

# start_temporal IP [FLAG...]. Its services reach each other through 127.0.0.1, so IP
# must be that or 0.0.0.0.
start_temporal() {
	export TEMPORAL_ADDRESS=$ip:$port
	start temporal env TEMPORAL_VERSION_CHECK_DISABLED=1 temporal server start-dev --headless --ip "$1" --port "$port" \
		--dynamic-config-value frontend.enableServerVersionCheck=false "${@:2}"
	await temporal 'Server: '
}

# start_s3 creates the bucket s3://runs. The key "reader" may only read it.
start_s3() {
	local ports=() next=$port service
	for service in s3 master volume filer; do
		ports+=("-$service.port=$((++next))" "-$service.port.grpc=$((++next))")
	done
	cat >"$work/s3.json" <<-EOF
		{"identities": [
		{"name": "admin", "credentials": [{"accessKey": "lockcheck", "secretKey": "lockcheck"}], "actions": ["Admin"]},
		{"name": "reader", "credentials": [{"accessKey": "reader", "secretKey": "lockcheck"}], "actions": ["Read", "List"]}]}
	EOF
	export AWS_ENDPOINT_URL_S3=http://$ip:$((port + 1))
	start s3 weed -logtostderr server -ip="$ip" "${ports[@]}" -dir="$work/s3" -master.peers=none -master.telemetry=false \
		-volume.max=32 -filer.localSocket="$work/filer.sock" \
		-s3 -s3.config="$work/s3.json" -s3.port.iceberg=0 -s3.localSocket="$work/s3.sock"
	await s3 'Start Seaweed S3 API Server'
	await s3 'added volume server'
	for ((next = port + 2; next <= port + 8; next += 2)); do
		sockets+=(/tmp/seaweedfs-*-grpc-"$next".sock) # no flag moves these
	done
	curl -fsS -o /dev/null -X PUT --aws-sigv4 aws:amz:us-east-1:s3 --user lockcheck:lockcheck \
		-H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$AWS_ENDPOINT_URL_S3/runs"
}

# build puts lockcheck-cluster on the PATH.
build() {
	go -C "$(dirname "$0")" build -o "$work/bin/" .
	PATH=$work/bin:$PATH
}
