# Supplies what the how-to guides assume. test_guides.py runs each page in a shell that has read this file, in an empty
# home directory. There, blocks/ANCHOR.LANGUAGE holds the last block of a section in that language.
# shellcheck shell=bash disable=SC2154,SC2034 # test_guides.py sets some variables, and the pages read others.
set -Eeuo pipefail
trap 'echo "This command failed with the code $?: $BASH_COMMAND" >&2' ERR
trap 'jobs -pr | xargs -r kill; wait' EXIT
PATH=$root/deploy:$PATH

# prepare PAGE[#ANCHOR]: runs before a page, before each of its sections, and with the anchor "end" after the page.
prepare() {
  case $1 in
    back-up) own_cluster --secure; trivet put shop/pears 3; trivet backup --to shop.backup ;;
    back-up#use-s3) start_minio ;;
    demonstrate-faults) own_cluster --workers 3 ;;
    erase-data) shared_cluster; trivet history keep users/; trivet put users/@77/name Ann ;;
    free-a-full-disk) shared_cluster; trivet put logs/1 started ;;
    install) stop_shared_cluster; init_machines ;;
    link-sites) own_cluster --secure; trivet backup --to backups/; cp blocks/write-the-plan.json plan.json ;;
    link-sites#resolve-a-conflict) own_cluster --sites 2; cause_conflict ;;
    monitor#set-up-prometheus | use-with-spring) own_cluster --secure ;;
    move-to-trivet#migrate-the-keys) sed -n 2p blocks/migrate-the-keys.console >app.json ;;
    move-to-trivet#export-the-keys-from-etcd) start_etcd ;;
    operate) own_cluster --secure --workers 4; init_machines ;;
    operate#remove-a-worker) trivet local start w1 --data ~/own ;;
    recover) own_cluster --secure; init_machines; trivet backup --to machines/10.0.0.1:/var/backups/trivet/ ;;
    recover#2-*) cp own/certs/ca.crt cluster; cp own/token cluster/admin.token ;;
    register-services#register-an-instance) ln -s "$(type -P true)" server ;;
    run-consul-programs) consul_cluster; ln -s "$(type -P true)" report.sh; cp report.sh resize.sh ;;
    secure) ;;
    secure#4-check-the-result) start_secured_node ;;
    secure#replace-a-lost-operator-token) init_machines ;;
    secure#if-the-directory-cluster-is-lost) cd; rm -r cluster ;;
    share-a-cluster) cp blocks/set-up-two-teams.yaml teams.yaml ;;
    share-a-cluster#let-a-team-*) sed -i "/^users:/r blocks/${1#*#}.yaml" teams.yaml; trivet apply -f teams.yaml --yes ;;
    troubleshoot) shared_cluster; trivet put sessions/1 ann --ttl 1h; trivet backup --to FILE ;;
    trace-requests) shared_cluster; trivet put plum ripe ;;
    undo#see-who-changed-a-key) make_mistakes ;;
    undo#end) trivet get config/shop ;;
    upgrade) own_cluster --secure; trivet history keep shop/; trivet quota set shop/ --size 1MiB --keys 10 ;;
    use-transactions) shared_cluster; trivet put ada 100 ;;
    watch-keys#end) test -s config.json ;;
    *#*) ;;
    *) shared_cluster ;;
  esac
}

# The pages take turns on this cluster, which has the usual ports. setsid lets it outlive the page's process group.
shared_cluster() {
  unset "${!TRIVET_@}"
  trivet local status --data "$scratch/cluster" >/dev/null 2>&1 ||
    setsid --wait trivet local -d --workers 3 --data "$scratch/cluster"
}

stop_shared_cluster() {
  [ ! -d "$scratch/cluster" ] || trivet local down --data "$scratch/cluster"
}

# own_cluster OPTION...: replaces the page's own cluster with an empty one. By default, it has only one worker.
own_cluster() {
  [[ $* =~ --workers|--sites ]] || set -- --workers 1 --controllers 0 "$@"
  [ ! -d ~/own ] || { trivet local down --data ~/own && rm -r ~/own; }
  trivet local -d --data ~/own --port 8600 "$@"
  unset "${!TRIVET_@}"
  export TRIVET_URL=http://127.0.0.1:8601
  [ ! -e ~/own/token ] || export TRIVET_URL=https://127.0.0.1:8601 TRIVET_CACERT=~/own/certs/ca.crt TRIVET_TOKEN_FILE=~/own/token
}

# This cluster also stands in for the old Consul. The user ann has a session.
consul_cluster() {
  local ann
  own_cluster --secure --consul
  TOKEN=$(<own/token)
  export CONSUL_HTTP_ADDR=https://127.0.0.1:9101 CONSUL_HTTP_TOKEN=$TOKEN {CONSUL_CACERT,CURL_CA_BUNDLE}="$TRIVET_CACERT"
  ann=$(trivet users add ann --cluster --role client --read jobs/ --write jobs/)
  await curl -f -X PUT -H "X-Consul-Token: $ann" -d '{"TTL": "1h"}' $CONSUL_HTTP_ADDR/v1/session/create
}

second_cluster() {
  own_cluster --secure
  mkdir cluster2
  echo '{"urls": ["https://127.0.0.1:8601"], "cacert": "../own/certs/ca.crt", "token_file": "../own/token"}' >cluster2/client.json
}

# The "machines" are only directories, which is enough for the commands that copy files.
init_machines() {
  local host
  trivet init --out ~/cluster 10.0.0.1 10.0.0.2 10.0.0.3
  for host in 10.0.0.1 10.0.0.2 10.0.0.3; do
    mkdir -p ~/machines/$host:/{etc,var/backups}/trivet
    scp ~/cluster/$host/* root@$host:/etc/trivet/
  done
}

scp() {
  # shellcheck disable=SC2068 # The remote shell would expand the wildcards.
  cp -L ${@/#root@/$HOME/machines/}
}

# curl exits with 0 after any status, so test_guides.py looks for this line.
curl() {
  command curl --no-progress-meter --write-out '%{stderr}\ncurl got the status %{http_code}\n' "$@"
}

openapi-generator-cli() {
  java -jar "$root/testing/client-tests/target/dependency/openapi-generator-cli.jar" "$@" >/dev/null
}

await() {
  local limit=$((SECONDS + 90))
  until "$@" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$limit" ] || { echo "This did not succeed within 90 s: $*" && exit 1; }
    sleep 0.5
  done
}

# briefly COMMAND...: the command must still be running after three seconds.
briefly() {
  local code=0
  timeout 3 "$@" || code=$?
  [ "$code" = 124 ]
}

start_minio() {
  mkdir -p minio/backups
  MINIO_ROOT_USER=only-for-this-test MINIO_ROOT_PASSWORD=only-for-this-test MINIO_BROWSER=off MINIO_UPDATE=off \
    minio server --quiet --address 127.0.0.1:8900 minio &
  await curl -f 127.0.0.1:8900/minio/health/cluster
}

start_etcd() {
  export ETCDCTL_ENDPOINTS=http://127.0.0.1:8901
  etcd --listen-client-urls $ETCDCTL_ENDPOINTS --advertise-client-urls $ETCDCTL_ENDPOINTS \
    --listen-peer-urls http://127.0.0.1:8902 2>/dev/null &
  await etcdctl put /app/colour blue
}

# Starts a node with the certificates and users that the page has created.
start_secured_node() {
  TRIVET_HTTP_PORT=8601 TRIVET_HTTP_CERTS=certs/w1 TRIVET_USERS_FILE=users.json trivet server --dev &
  export TRIVET_URL=https://127.0.0.1:8601 TRIVET_CACERT=~/certs/ca.crt TRIVET_TOKEN=$admin
  await trivet count
}

first_token_of() {
  trivet users list --cluster | sed -n "/^$1:/ { n; p }" | awk '{ print $2 }'
}

cause_conflict() {
  trivet local cut --data ~/own
  trivet put shared/plum ripe
  trivet put shared/plum sweet --url http://127.0.0.1:8701
  trivet local reconnect --data ~/own
  await bash -c 'trivet list shared/ --conflicts | grep plum'
}

make_mistakes() {
  trivet put config/limit 20
  trivet put config/shop open
  before_the_mistakes=$(date -u +%FT%T.%3NZ)
  trivet put config/limit 0
  trivet delete config/shop
}
