# Tests Traefik's provider "consul". Run it with "consul-test traefik".

routers=traefik/http/routers
# Traefik's service noop@internal answers with this status.
routed=418

status_of() {
  curl -s -m 5 -o /dev/null -w '%{http_code}' "http://127.0.0.1:$free_port$1"
}

# transactions FIRST LAST: prints one transaction for each number. It gives ten routers the path /NUMBER.
transactions() {
  seq "$1" "$2" | jq -c --arg routers "$routers" '. as $number | [
    range(10) as $router | {rule: "Path(`/\($number)`)", service: "noop@internal"} | to_entries[] |
    {KV: {Verb: "set", Key: "\($routers)/r\($router)/\(.key)", Value: (.value | @base64)}}]'
}

# Prints the rules of these routers, with one line for each different configuration that Traefik has received.
loaded_rules() {
  jq -cR 'fromjson? | select(.providerName == "consul") | .config.http.routers // {} | del(.shop) | map(.rule) |
    select(length > 0)' traefik.out | sort -u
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
while [ "$(loaded_rules | wc -l)" -lt 20 ]; do
  [ "$sent" -lt 1000 ] || fail "Traefik has loaded fewer than 20 of $sent transactions."
  for transaction in $(transactions $((sent + 1)) $((sent + 10))); do
    sent=$((sent + 1))
    await request $((sent % 2 + 1)) PUT txn "$transaction"
  done
done
await prints $routed status_of "/$sent"
loaded_rules | prints '' jq -c 'select(length != 10 or (unique | length) != 1)'
echo "Traefik has loaded $(loaded_rules | wc -l) of $sent transactions, each as a whole."
