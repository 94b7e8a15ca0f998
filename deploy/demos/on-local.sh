# Cluster operations for deploy/local. Sourced by stage.sh.
# shellcheck shell=bash disable=SC2034,SC2154

local_cluster() {
  "$root/deploy/local" "$@" ${data:+--data "$data"}
}

# No cluster can be running without a copy of the jars, and calling deploy/local would start a build.
detect_cluster() {
  [ -d "$root/deploy/target" ]
}

list_services() {
  { local_cluster status 2>/dev/null || :; } |
    sed -nE 's/^  ([a-z]+[0-9]+) +(ready|not ready) +([^ ]+).*/\1 up \3/p
      s/^  ([a-z]+[0-9]+) +(paused|down) +([^ ]+).*/\1 \2 \3/p'
}

# Gives curl the authority and the token of a cluster that was started with --secure.
load_credentials() {
  local directory
  [[ $(url c1) = https:* ]] || return 0
  directory=${data:-$({ local_cluster status || :; } | sed -n 's/^Cluster in \(.*\):$/\1/p')}
  export CURL_CA_BUNDLE=$directory/certs/ca.crt
  TRIVET_TOKEN=$(<"$directory/token")
  curl="curl --cacert $(printf %q "$CURL_CA_BUNDLE") --oauth2-bearer \"\$(cat $(printf %q "$directory/token"))\""
}

log_command() {
  echo "deploy/local logs $1"
}

status_command() {
  echo "deploy/local status"
}

pause() {
  local_cluster pause "$1" >/dev/null
}

unpause() {
  local_cluster unpause "$1" >/dev/null
}

kill_service() {
  local_cluster kill "$1" >/dev/null
}

start_service() {
  local_cluster start "$1" >/dev/null
}

require_isolation_support() {
  echo "Cannot isolate a node of deploy/local, because all its nodes share one network. Use Docker Compose." >&2
  exit 2
}

change_link() {
  local_cluster "$1"
}

add() {
  local_cluster add
}

remove() {
  local_cluster remove "$1"
}
