# Tests Traefik's provider "consul". Run it with "consul-test traefik".
# shellcheck shell=bash disable=SC2154 # consul-test sets the variables.

routers=traefik/http/routers
# Traefik's service noop@internal answers with this status.
routed=418

status_of() {
  curl -s -m 5 -o /dev/null -w '%{http_code}' "http://127.0.0.1:$free_port$1"
}

# write GROUP FIRST LAST: sends one transaction for each number. It gives the group's five routers the path /GROUP/NUMBER.
write() {
  local transaction
  seq "$2" "$3" | jq -c --arg routers "$routers" --arg group "$1" '. as $number | [
    range(5) as $router | {rule: "Path(`/\($group)/\($number)`)", service: "noop@internal"} | to_entries[] |
    {KV: {Verb: "set", Key: "\($routers)/r\($router)-\($group)/\(.key)", Value: (.value | @base64)}}]' |
    while read -r transaction; do
      await request $(($1 % 2 + 1)) PUT txn "$transaction"
    done
}

# Prints the rules of all groups, with one line for each different configuration that Traefik has received.
loaded_rules() {
  jq -cR 'fromjson? | select(.providerName == "consul") | .config.http.routers // {} | del(.shop) | map(.rule)' traefik.out |
    sort -u
}

use_prefix traefik CONSUL_HTTP_TOKEN
# Without the throttle, the log has every configuration that Traefik reads.
from_page traefik.yml -e "s/\":80\"/127.0.0.1:$free_port/" -e '/^providers:/a\  providersThrottleDuration: 0s'
printf '%s\n' 'log: {level: DEBUG, format: json}' 'global: {checkNewVersion: false}' >>traefik.yml
start traefik traefik --configFile=traefik.yml
await prints 404 status_of /shop

section 'routes follow puts and deletes'
put 1 $routers/shop/service noop@internal
put 2 $routers/shop/rule 'Path(`/shop`)'
await prints $routed status_of /shop
native_put 1 $routers/shop/rule 'Path(`/store`)'
await prints $routed status_of /store
prints 404 status_of /shop
delete 2 $routers/shop/rule
await prints 404 status_of /store
delete 1 $routers/shop/service

section 'no configuration has half a transaction'
sent=0
while [ "$(loaded_rules | wc -l)" -lt 12 ]; do
  [ "$sent" -lt 500 ] || fail "Traefik has loaded fewer than 12 configurations during $sent transactions of each writer."
  # With a single writer, Traefik would always read between two transactions.
  writers=()
  for group in 1 2 3 4; do
    write "$group" $((sent + 1)) $((sent + 10)) &
    writers+=($!)
  done
  for writer in "${writers[@]}"; do
    wait "$writer"
  done
  sent=$((sent + 10))
done
await prints $routed status_of "/1/$sent"
loaded_rules | prints '' jq -c 'group_by(.) | map(select(length != 5)) | select(length > 0)'
