# Finds the running cluster and sends client requests for deploy/demo. on-compose.sh and on-local.sh implement the same
# cluster operations for the two kinds of cluster.
# shellcheck shell=bash disable=SC2034,SC2154

# Bypass any HTTP proxy for local requests.
export no_proxy="127.0.0.1,localhost${no_proxy:+,$no_proxy}"
key=plum  # the key that the demos write and read
on=       # compose or local
data=     # the data directory of deploy/local; empty for the default
curl=curl # the start of the curl commands that the demos suggest
write_count=0

fail() {
  echo "$*" >&2
  exit 1
}

usage_error() {
  echo "$*" >&2
  echo "Try $0 --help." >&2
  exit 2
}

# Finds the running cluster and loads its operations.
find_cluster() {
  local each found=
  case $on in
    '' | compose | local) ;;
    *) usage_error "--on needs compose or local, not '$on'." ;;
  esac
  for each in ${on:-compose local}; do
    # shellcheck source=/dev/null
    . "$root/deploy/demos/on-$each.sh"
    detect_cluster || continue
    refresh_services
    [ -z "$(in_state '[cw]' 'up|paused')" ] || found="$found $each"
  done
  case $found in
    '') fail "No cluster is running${on:+ on $on}. Start one: docker compose up --build -d, or deploy/local -d" ;;
    ' compose local') usage_error "Two clusters are running. Choose one with --on compose or --on local." ;;
  esac
  on=${found# }
  # shellcheck source=/dev/null
  . "$root/deploy/demos/on-$on.sh"
  detect_cluster
  refresh_services
  [ "$on" != local ] || load_credentials
}

# ---------------------------------------------------------------- services (nodes and databases)

# One line per service: its name, its state (up, paused, down or isolated) and, for a node, its URL.
services=

refresh_services() {
  services=$(list_services | sort)
}

# Runs a cluster operation, then reloads the states of the services.
change_cluster() {
  "$@"
  refresh_services
}

# Prints the state of a service, or nothing if the service does not exist.
state() {
  sed -n "s/^$1 \([a-z]*\).*/\1/p" <<<"$services"
}

url() {
  sed -n "s/^$1 [a-z]* //p" <<<"$services"
}

# in_state PREFIX_REGEX STATE_REGEX: prints the names of the matching services.
in_state() {
  sed -nE "s/^($1[0-9]+) ($2) ?.*/\1/p" <<<"$services"
}

# Prints all workers, newest last. Worker numbers are never reused.
workers() {
  in_state w '[a-z]+' | sort -k 1.2n
}

# Prints the newest worker if the cluster has more than the default four.
extra_worker() {
  workers | tail -n +5 | tail -n 1
}

# require_no_other_fault TARGET FAULT_STATE UNDO_DEMO: a key can lose only one of its three replicas.
require_no_other_fault() {
  local faulty
  faulty=$(in_state '(w|pg)' 'paused|down|isolated' | head -n 1)
  [ -n "$faulty" ] || return 0
  if [ "$faulty" = "$1" ] && [ "$(state "$faulty")" = "$2" ]; then
    echo "$faulty is already $2. Run '$0 $3 $1' to undo that."
    exit 0
  fi
  fail "$faulty is $(state "$faulty"). Undo that first, because a second fault would make some keys unavailable."
}

# ---------------------------------------------------------------- client requests

# request METHOD URL CURL-OPTION...
request() {
  local method=$1 url=$2
  shift 2
  # Other users of this machine could read a token on the command line.
  curl -sS -m 30 -H @- -X "$method" "$url" "$@" <<<"${TRIVET_TOKEN:+Authorization: Bearer $TRIVET_TOKEN}"
}

is_healthy() {
  [ "$(request GET "$(url "$1")/health/$2" -m 2 -o /dev/null -w '%{http_code}' 2>/dev/null)" = 200 ]
}

# Prints the first node that responds. With the argument "last", prints the last such node.
gateway() {
  local each order=cat
  [ -z "${1:-}" ] || order='sort -r'
  for each in $(in_state '[cw]' up | $order); do
    ! is_healthy "$each" live || { echo "$each" && return; }
  done
  fail "No node responds. Check the cluster: $(status_command)"
}

# Prints the key's leader. Retries, because no leader is reported during a handover.
leader() {
  local try key_leader=
  for try in 1 2 3 4 5 6 7 8 9 10; do
    key_leader=$(request GET "$(url "$(gateway)")/v1/mapping?key=$key" | sed -n 's/.*"leader":"\([^"]*\)".*/\1/p')
    [ -z "$key_leader" ] || break
    sleep 0.5
  done
  echo "$key_leader"
}

# Writes the key through one node, reads it through another, and prints both latencies.
write_and_read() {
  local writer reader value found
  writer=$(gateway)
  reader=$(gateway last)
  write_count=$((write_count + 1))
  value=$(date +%T).$write_count
  request PUT "$(url "$writer")/v1/kv/$key" -d "$value" -o /dev/null \
    -w "  PUT $key=$value via $writer: %{http_code} after %{time_total} s\n"
  found=$(request GET "$(url "$reader")/v1/kv/$key" -w " (%{http_code} after %{time_total} s)")
  echo "  GET $key via $reader: $found"
  [[ $found = "$value ("* ]] || fail "The read did not return the written value '$value'."
}

# show_requests COUNT: writes and reads COUNT times, then prints the leader. The sleep lets a new leader announce
# itself; nodes do that twice a second.
show_requests() {
  local n key_leader
  for ((n = 0; n < $1; n++)); do write_and_read; done
  sleep 1
  key_leader=$(leader)
  echo "  Leader of $key: ${key_leader:-none}"
}

await_ready() {
  local started=$SECONDS
  until is_healthy "$1" ready; do
    [ $((SECONDS - started)) -lt 120 ] || fail "$1 is not ready after two minutes: see $(log_command "$1")"
    sleep 0.2
  done
  echo "$1 is ready after $((SECONDS - started)) s."
}

# Waits until the worker's own replica has the latest value of the key, and prints that value.
await_local_value() {
  local started=$SECONDS last own
  last=$(request GET "$(url "$(gateway)")/v1/kv/$key")
  until own=$(request GET "$(url "$1")/v1/kv/$key?consistency=local" 2>/dev/null) && [ "$own" = "$last" ]; do
    if ! holds_key "$1"; then
      echo "  none: $1 holds no replica of $key."
      return
    fi
    [ $((SECONDS - started)) -lt 60 ] || fail "$1 has not caught up after a minute: $key is '$own', not '$last'."
    sleep 0.2
  done
  echo "  $key=$own after $((SECONDS - started)) s"
}

holds_key() {
  request GET "$(url "$(gateway)")/v1/mapping?key=$key" | grep -q "\"replicas\":\[[^]]*\"$1\""
}

replica_count() {
  request GET "$(url "$(gateway)")/v1/workers/$1" | sed -n 's/.*"replicas":\([0-9]*\).*/\1/p'
}

# Waits until the worker holds replicas and no more partitions need to move.
await_rebalance() {
  local started=$SECONDS left last_printed=
  while :; do
    left=$(request GET "$(url "$(gateway)")/v1/cluster" | sed -n 's/.*"moving":\([0-9]*\),"waiting":\([0-9]*\).*/\1 + \2/p')
    [ $((left)) -gt 0 ] || [ "$(replica_count "$1")" = 0 ] || break
    [ $((SECONDS - started)) -lt 300 ] || fail "Partitions are still moving after 300 s. See $(status_command)"
    [ "$((left))" = "$last_printed" ] || echo "  partitions left to move: $((left))"
    last_printed=$((left))
    sleep 1
  done
}
