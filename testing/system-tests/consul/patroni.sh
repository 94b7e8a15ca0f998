# Tests three members of Patroni, behind the load balancer. Run it with "consul-test patroni".
# shellcheck shell=bash disable=SC2154 # consul-test sets the variables.

postgres_programs=$(pg_config --bindir)

# start_member NUMBER
start_member() {
  local home=$PWD/db$1 as_owner=()
  from_page patroni.yml -e "s/db1/db$1/" -e "s|/var/lib/postgresql|$home|" -e "s|/usr/lib/.*|$postgres_programs|" \
    -e "s/10.0.1.1:5432/127.0.0.1:$((free_port + $1))/" -e "s/10.0.1.1:8008/127.0.0.1:$((free_port + 10 + $1))/" \
    -e "/^postgresql:/a\  parameters: {unix_socket_directories: $home}"
  install -D -m 644 -t "$home" patroni.yml
  if [ "$(id -u)" -eq 0 ]; then
    chown nobody "$home"
    as_owner=(setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups)
  fi
  HOME=$home start "db$1" "${as_owner[@]}" patroni "$home/patroni.yml"
}

# sql MEMBER_NUMBER STATEMENT
sql() {
  "$postgres_programs/psql" -XAtq -c "$2" "postgresql://postgres:your-password@127.0.0.1:$((free_port + $1))?connect_timeout=10"
}

# Prints a member's number for each time that its PostgreSQL has become writable. Polling could miss a short time.
primaries() {
  grep 'database system is ready to accept connections' db?.out | cut -c 3 | paste -s -d ' '
}

# rounds MEMBER_NUMBER: prints how often the member has renewed the leader's lock.
rounds() {
  grep -c 'the leader with the lock' "db$1.out" || :
}

has_rounds() {
  [ "$(rounds "$1")" -ge "$2" ]
}

# stays_primary MEMBER_NUMBER ROUNDS
stays_primary() {
  await has_rounds "$1" $(($(rounds "$1") + $2))
  ! grep -i demot "db$1.out" || fail "The primary db$1 has stepped down."
  sql "$1" 'insert into orders default values'
  orders=$((orders + 1))
}

has_all_orders() {
  prints "$orders" sql "$1" 'select count(*) from orders'
}

leader_session() {
  request 1 GET kv/service/shop/leader | jq -er '.[0].Session'
}

# survives FAULT WORKER
survives() {
  section "the primary stays after '$1 $2'"
  cluster "$1" "$2"
  # Twelve rounds of 2 s outlast the session's 20 s.
  stays_primary 1 12
  cluster start "$2"
  stays_primary 1 3
  await prints "$session" leader_session
  prints 1 primaries
}

section 'one primary and two replicas start'
use_prefix service/shop/ PATRONI_CONSUL_TOKEN
start_member 1
first=$!
await has_rounds 1 1
sql 1 'create table orders (id serial)'
orders=0
session=$(leader_session)
for member in 2 3; do
  start_member "$member"
  await has_all_orders "$member"
done

for worker in w1 w2 w3; do
  survives pause "$worker"
  survives kill "$worker"
done

section 'one replica replaces a killed primary'
await has_all_orders 2
await has_all_orders 3
disown "$first"
kill -KILL "$first" "$(head -n 1 db1/shop/postmaster.pid)"
killed=$SECONDS
await grep 'database system is ready to accept connections' db2.out db3.out
second=$(primaries | cut -d ' ' -f 2)
echo "db$second is the primary after $((SECONDS - killed)) s."
stays_primary "$second" 3
await has_all_orders 2
await has_all_orders 3

section 'the old primary returns as a replica'
start_member 1
await prints t sql 1 'select pg_is_in_recovery()'
stays_primary "$second" 3
prints "1 $second" primaries
