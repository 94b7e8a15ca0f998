# Tests Spring Cloud Consul with the application in spring/. Run it with "consul-test spring".
# shellcheck shell=bash disable=SC2154 # consul-test sets the variables.

greetings() {
  sed -n 's/^Greeting: //p' shop.out | paste -s -d ' '
}

queries() {
  grep -c "watching consul for context 'config/shop/'" shop.out || :
}

has_queried() {
  [ "$(queries)" -ge "$1" ]
}

# loads GREETING: the application loads this greeting once, and nothing more during its next blocking queries.
loads() {
  expected+=("$1")
  await prints "${expected[*]}" greetings
  await has_queried $(($(queries) + 2))
  prints "${expected[*]}" greetings
}

section 'the application starts with its settings'
cp "$tests/spring/pom.xml" .
install -D -t src/main/java/example "$tests/spring/GreetingApplication.java"
"$root/mvnw" -B -q package
use_prefix config/ SPRING_CLOUD_CONSUL_CONFIG_ACLTOKEN
from_page application.properties
# Spring ignores a change that leaves a prefix empty.
put 1 config/shop/colour green
start shop java -jar target/shop-1.jar --server.address=127.0.0.1 --server.port="$free_port" \
  --management.endpoint.health.show-components=always --logging.level.org.springframework.cloud.consul.config=trace
expected=()
loads null
curl -sS -m 30 "http://127.0.0.1:$free_port/actuator/health" | prints UP jq -r .components.consul.status

section 'each change causes one refresh'
put 2 config/application/greeting default
loads default
put 1 config/shop/greeting hello
loads hello
put 2 config/shop/greeting hi
loads hi
native_put 1 config/shop/greeting welcome
loads welcome
delete 2 config/shop/greeting
loads default
