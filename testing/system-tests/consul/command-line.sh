# Tests Consul's command line. Run it with "consul-test command-line".
# shellcheck shell=bash disable=SC2154 # consul-test sets the variables.

# hold WORKER_NUMBER LIMIT: takes the lock through this worker, and holds it until you delete the file holder-WORKER_NUMBER.
hold() {
  start "lock-$1" consul lock -http-addr="$(consul_url "$1")" -n="$2" "jobs/lock-$2" \
    "touch holder-$1; while [ -e holder-$1 ]; do sleep 0.1; done"
  holders+=($!)
}

# check_lock LIMIT
check_lock() {
  local worker holder holders=()
  for worker in $(seq "$1"); do
    hold "$worker" "$1"
    await test -e "holder-$worker"
  done
  hold 3 "$1"
  fails_with 'timeout during lock acquisition' consul lock -n="$1" -timeout=1s "jobs/lock-$1" true
  [ ! -e holder-3 ] || fail "The lock has more holders than $1."
  rm holder-1
  await test -e holder-3
  rm holder-*
  for holder in "${holders[@]}"; do
    wait "$holder" || fail "A holder has lost its lock, or could not release it."
  done
}

watched_values() {
  jq -rs 'map(map(.Value | @base64d) | join("+")) | join(" ")' watch.out
}

use_prefix jobs/ CONSUL_HTTP_TOKEN
CONSUL_HTTP_ADDR=$(consul_url 2)
export CONSUL_HTTP_ADDR

section 'a lock with one holder'
check_lock 1
section 'a lock with two holders'
check_lock 2

section 'watch reports each change once'
consul kv put jobs/settings/colour green >/dev/null
start watch consul watch -type=keyprefix -prefix=jobs/settings/ cat
await prints 'green' watched_values
put 1 jobs/settings/size large
await prints 'green green+large' watched_values
delete 1 jobs/settings/size
await prints 'green green+large green' watched_values

section 'export and import move keys from a real server'
start old-consul consul agent -dev -hcl='disable_update_check=true' -dns-port=-1 -grpc-port=-1 -serf-wan-port=-1 \
  -http-port="$free_port" -server-port=$((free_port + 1)) -serf-lan-port=$((free_port + 2))
old=(env CONSUL_HTTP_ADDR="127.0.0.1:$free_port" consul)
await "${old[@]}" kv put jobs/moved/folder/
"${old[@]}" kv put -flags=18446744073709551615 'jobs/moved/crème brûlée' sweet >/dev/null
head -c 100000 /dev/urandom | "${old[@]}" kv put jobs/moved/folder/binary - >/dev/null
"${old[@]}" kv export jobs/moved/ >keys.json
prints 3 jq length keys.json
consul kv import -http-addr="$(consul_url 1)" @keys.json >/dev/null
consul kv export jobs/moved/ | cmp keys.json -
