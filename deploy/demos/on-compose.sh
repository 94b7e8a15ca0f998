# Cluster operations for Docker Compose. Sourced by stage.sh.
# shellcheck shell=bash disable=SC2154

compose() {
  local command='docker compose'
  docker compose version >/dev/null 2>&1 || command=docker-compose
  (cd "$root" && $command "$@")
}

project=

# Succeeds if the cluster exists, even if it is stopped. Sets the project name and the token.
detect_cluster() {
  local controller
  command -v docker >/dev/null || return 1
  controller=$(compose ps -a -q c1 2>/dev/null | head -n 1)
  [ -n "$controller" ] || return 1
  project=$(docker inspect -f '{{index .Config.Labels "com.docker.compose.project"}}' "$controller")
  # The token may be set in .env, which only Compose reads.
  TRIVET_TOKEN=${TRIVET_TOKEN:-$(docker inspect -f '{{range .Config.Env}}{{println .}}{{end}}' "$controller" |
    sed -n 's/^TRIVET_OPERATOR_TOKEN=//p')}
}

# A running container without a network counts as isolated.
list_services() {
  local format
  format='{{index .Config.Labels "com.docker.compose.service"}} {{.State.Status}}{{len .NetworkSettings.Networks}} '
  format+='{{range .Config.Env}}{{$it := split . "="}}{{if eq (index $it 0) "TRIVET_PUBLIC_URL"}}{{index $it 1}}{{end}}{{end}}'
  docker ps -aq --filter "label=com.docker.compose.project=$project" | xargs docker inspect -f "$format" |
    sed -E 's/^([^ ]+) paused[0-9]/\1 paused/; t
      s/^([^ ]+) running0/\1 isolated/; t
      s/^([^ ]+) running[0-9]/\1 up/; t
      s/^([^ ]+) [a-z]+[0-9]/\1 down/'
}

container() {
  docker ps -aq --filter "label=com.docker.compose.project=$project" --filter "label=com.docker.compose.service=$1"
}

log_command() {
  echo "docker compose logs $1"
}

status_command() {
  echo "docker compose ps"
}

pause() {
  docker pause "$(container "$1")" >/dev/null
}

unpause() {
  docker unpause "$(container "$1")" >/dev/null
}

# Docker treats this as a manual stop and does not restart the container.
kill_service() {
  docker kill "$(container "$1")" >/dev/null
}

start_service() {
  docker start "$(container "$1")" >/dev/null
}

isolate_service() {
  docker network disconnect "${project}_default" "$(container "$1")"
}

# The alias restores the host name that the other nodes use.
rejoin_service() {
  docker network connect --alias "$1" "${project}_default" "$(container "$1")"
}

require_isolation_support() {
  :
}

# change_link cut|reconnect: the site "us" keeps its own network, and so its published ports.
change_link() {
  local networks
  [ -n "$(state us-c1)" ] || fail "There is no second site. Start it: docker compose --profile sites up -d"
  networks=$(docker inspect -f '{{len .NetworkSettings.Networks}}' "$(container us-c1)")
  if [ "$1" = cut ]; then
    [ "$networks" -eq 1 ] || isolate_service us-c1
    echo "Cut the link between eu and us."
  else
    [ "$networks" -gt 1 ] || rejoin_service us-c1
    echo "Reconnected the link between eu and us."
  fi
}

add() {
  compose --profile grow up -d --no-recreate w5
}

# Also deletes the worker's database, because the cluster never accepts that database again.
remove() {
  local worker=$1 node
  node=$(url "$(gateway)")/v1/workers/$worker
  # An interrupted run may already have removed the worker.
  request GET "$node" | grep -q '"membership":"removed"' || drain_and_remove "$worker" "$node"
  docker rm -f "$(container "$worker")" "$(container "pg${worker#w}")" >/dev/null
  docker volume rm "${project}_pg${worker#w}" >/dev/null
}

drain_and_remove() {
  local started=$SECONDS worker=$1 node=$2 left last_printed=
  request POST "$node/drain" -f >/dev/null || fail "Cannot drain $worker. Check the cluster: $(status_command)"
  until request GET "$node" | grep -q '"replicas":0,"map_voter":false'; do
    [ $((SECONDS - started)) -lt 300 ] || fail "$worker is still draining after 300 s. Run this command again."
    left=$(replica_count "$worker")
    [ "$left" = "$last_printed" ] || echo "  replicas left on $worker: $left"
    last_printed=$left
    sleep 1
  done
  request DELETE "$node" -f >/dev/null || fail "$worker is drained but cannot be removed yet. Try again."
}
