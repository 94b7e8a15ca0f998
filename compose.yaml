# A complete cluster: one controller, four workers, and one PostgreSQL server per worker.
#
#   docker compose up --build
#
# Ports 8000 to 8004 all accept reads and writes for any key. For settings, see docs/reference/settings.md.
# Nodes talk to each other over mutual TLS. For HTTPS and users, see deploy/compose.secure.yaml.

x-service: &service
  restart: unless-stopped
  cpus: 1.0
  mem_limit: 512m
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging:
    driver: json-file
    options: {max-size: 10m, max-file: "3"}

x-node: &node
  <<: *service
  # The service "init" builds this image.
  image: trivet
  pull_policy: never
  read_only: true
  # Netty extracts its native libraries to /tmp and loads them from there.
  tmpfs: ["/tmp:exec"]
  volumes: ["certs:/secrets/certs/node:ro"]
  stop_grace_period: 20s

x-worker: &worker
  <<: *node
  command: [worker]
  volumes: ["certs:/secrets/certs/node:ro", "password:/secrets/postgres:ro"]

x-postgres: &postgres
  <<: *service
  image: postgres:17.12-trixie
  user: postgres
  depends_on: &after-init {init: {condition: service_completed_successfully}}
  environment:
    # deploy/container/create-database.sql gives this password to the user "trivet", and takes it from the superuser.
    POSTGRES_PASSWORD_FILE: &password /secrets/postgres/password
    POSTGRES_INITDB_ARGS: --data-checksums --auth-host=scram-sha-256
  healthcheck:
    # Use TCP, because the Unix socket already accepts connections while the database is being initialized.
    test: [CMD, pg_isready, -q, -h, 127.0.0.1, -U, trivet]
    interval: 5s
    timeout: 4s
    start_period: 300s

x-settings: &settings
  TRIVET_SEED_NODES: c1:5701,w1:5701,w2:5701,w3:5701,w4:5701
  TRIVET_ALLOWED_HOSTS: &hosts localhost,c1,w1,w2,w3,w4,w5
  TRIVET_CLUSTER_CERTS: /secrets/certs/node
  # HTTP is open unless you set a token, so all ports are published only on 127.0.0.1.
  TRIVET_HTTP_AUTH: "off"
  TRIVET_OPERATOR_TOKEN: ${TRIVET_OPERATOR_TOKEN:-}
  # A client's token protects nothing. If you set only that token, the nodes refuse to start instead of being open.
  TRIVET_TOKEN: ${TRIVET_TOKEN:+set}

x-database: &database
  TRIVET_POSTGRES_PASSWORD_FILE: *password
  # Docker keeps all volumes on one disk. The workers measure it through this volume, and keep a reserve on it.
  TRIVET_POSTGRES_DISK: /secrets/postgres

x-us-settings: &us-settings
  <<: *settings
  TRIVET_CLUSTER_NAME: us
  TRIVET_SEED_NODES: us-seed:5701,us-w1:5701
  TRIVET_ALLOWED_HOSTS: localhost,us-c1,us-w1

services:
  # Creates the certificates and the password, and exits. No other service mounts the key of the certificate authority.
  init:
    <<: *service
    image: trivet
    build: {context: ., dockerfile: deploy/Dockerfile}
    command: [compose-init, *hosts]
    restart: "no"
    healthcheck: {disable: true}
    network_mode: none
    read_only: true
    working_dir: /secrets
    volumes: ["authority:/secrets/certs", "certs:/secrets/certs/node", "password:/secrets/postgres"]

  c1:
    <<: *node
    command: [controller]
    environment:
      <<: *settings
      TRIVET_NAME: c1
      TRIVET_PUBLIC_URL: http://127.0.0.1:${TRIVET_PORTS:-800}0
      TRIVET_MAP_VOTERS: w1,w2,w3
      TRIVET_BOOTSTRAP_WORKERS: 4
      TRIVET_CONSOLE_COMMAND: docker compose
    ports: ["127.0.0.1:${TRIVET_PORTS:-800}0:8000"]
    depends_on: *after-init

  w1:
    <<: *worker
    environment:
      <<: [*settings, *database]
      TRIVET_NAME: w1
      TRIVET_PUBLIC_URL: http://127.0.0.1:${TRIVET_PORTS:-800}1
      TRIVET_POSTGRES_HOST: pg1
    ports: ["127.0.0.1:${TRIVET_PORTS:-800}1:8000"]
    depends_on: {pg1: {condition: service_healthy}}

  w2:
    <<: *worker
    environment:
      <<: [*settings, *database]
      TRIVET_NAME: w2
      TRIVET_PUBLIC_URL: http://127.0.0.1:${TRIVET_PORTS:-800}2
      TRIVET_POSTGRES_HOST: pg2
    ports: ["127.0.0.1:${TRIVET_PORTS:-800}2:8000"]
    depends_on: {pg2: {condition: service_healthy}}

  w3:
    <<: *worker
    environment:
      <<: [*settings, *database]
      TRIVET_NAME: w3
      TRIVET_PUBLIC_URL: http://127.0.0.1:${TRIVET_PORTS:-800}3
      TRIVET_POSTGRES_HOST: pg3
    ports: ["127.0.0.1:${TRIVET_PORTS:-800}3:8000"]
    depends_on: {pg3: {condition: service_healthy}}

  w4:
    <<: *worker
    environment:
      <<: [*settings, *database]
      TRIVET_NAME: w4
      TRIVET_PUBLIC_URL: http://127.0.0.1:${TRIVET_PORTS:-800}4
      TRIVET_POSTGRES_HOST: pg4
    ports: ["127.0.0.1:${TRIVET_PORTS:-800}4:8000"]
    depends_on: {pg4: {condition: service_healthy}}

  # An optional fifth worker, started by "deploy/demo add".
  w5:
    <<: *worker
    profiles: [grow]
    environment:
      <<: [*settings, *database]
      TRIVET_NAME: w5
      TRIVET_PUBLIC_URL: http://127.0.0.1:${TRIVET_PORTS:-800}5
      TRIVET_POSTGRES_HOST: pg5
    ports: ["127.0.0.1:${TRIVET_PORTS:-800}5:8000"]
    depends_on: {pg5: {condition: service_healthy}}

  pg1:
    <<: *postgres
    volumes:
      - pg1:/var/lib/postgresql/data
      - &secrets password:/secrets/postgres:ro
      # Without nocopy, Docker would give the empty volume to root, and "init" could not write to it.
      - &init-scripts password:/docker-entrypoint-initdb.d:ro,nocopy

  pg2:
    <<: *postgres
    volumes: ["pg2:/var/lib/postgresql/data", *secrets, *init-scripts]

  pg3:
    <<: *postgres
    volumes: ["pg3:/var/lib/postgresql/data", *secrets, *init-scripts]

  pg4:
    <<: *postgres
    volumes: ["pg4:/var/lib/postgresql/data", *secrets, *init-scripts]

  pg5:
    <<: *postgres
    profiles: [grow]
    volumes: ["pg5:/var/lib/postgresql/data", *secrets, *init-scripts]

  # docker compose --profile sites up
  # The cluster above becomes the site "eu", and these services are the site "us". Only us-c1 is in both networks.
  us-c1:
    <<: *node
    profiles: [sites]
    command: [controller]
    environment:
      <<: *us-settings
      TRIVET_NAME: us-c1
      # This name selects the address that remains when "deploy/demo cut" disconnects the default network.
      TRIVET_CLUSTER_HOST: us-seed
      # On port 8000, this node would answer its own requests to the second URL of eu.
      TRIVET_HTTP_PORT: 8006
      TRIVET_PUBLIC_URL: http://127.0.0.1:${TRIVET_PORTS:-800}6
      TRIVET_MAP_VOTERS: us-w1
      TRIVET_BOOTSTRAP_WORKERS: 1
      TRIVET_REPLICAS: 1
      TRIVET_PARTITIONS: 16
    networks: {default: {}, us: {aliases: [us-seed]}}
    ports: ["127.0.0.1:${TRIVET_PORTS:-800}6:8006"]
    depends_on: *after-init

  us-w1:
    <<: *worker
    profiles: [sites]
    environment:
      <<: [*us-settings, *database]
      TRIVET_NAME: us-w1
      TRIVET_PUBLIC_URL: http://127.0.0.1:${TRIVET_PORTS:-800}7
      TRIVET_POSTGRES_HOST: us-pg1
    networks: [us]
    ports: ["127.0.0.1:${TRIVET_PORTS:-800}7:8000"]
    depends_on: {us-pg1: {condition: service_healthy}}

  us-pg1:
    <<: *postgres
    profiles: [sites]
    networks: [us]
    volumes: ["us-pg1:/var/lib/postgresql/data", *secrets, *init-scripts]

  # Applies the plan at both sites, and exits. The second URL of each site is for browsers and clients on your machine.
  link-sites:
    <<: *service
    profiles: [sites]
    image: trivet
    pull_policy: never
    restart: "no"
    healthcheck: {disable: true}
    read_only: true
    entrypoint: [curl, -sS, --noproxy, "*", --fail-with-body, --fail-early, -m, "70", --retry, "6", -w, '\n', -X, PUT]
    command:
      - http://c1:8000/v1/sites/plan?site=eu&keep_keys=true
      - http://us-c1:8006/v1/sites/plan?site=us
      - --json
      - |
        {"sites": {"eu": ["http://c1:8000", "http://127.0.0.1:${TRIVET_PORTS:-800}0"],
                   "us": ["http://us-c1:8006", "http://127.0.0.1:${TRIVET_PORTS:-800}6"]},
         "prefixes": {"shared/": {}, "locks/": {"home": "eu"}}}
    depends_on:
      c1: {condition: service_healthy}
      us-c1: {condition: service_healthy}

  # docker compose --profile metrics up
  prometheus:
    <<: *service
    profiles: [metrics]
    image: prom/prometheus:v3.5.0
    volumes:
      - ./deploy/monitoring/prometheus.yaml:/etc/prometheus/prometheus.yml:ro
      - ./deploy/monitoring/alerts.yaml:/etc/prometheus/alerts.yaml:ro
      - prometheus:/prometheus
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]

  grafana:
    <<: *service
    profiles: [metrics]
    image: grafana/grafana:13.4.1
    environment:
      # Anonymous access is safe here: it is read-only, and the port is published only on localhost.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/trivet.json
    volumes:
      - ./deploy/monitoring/datasources.yaml:/etc/grafana/provisioning/datasources/trivet.yaml:ro
      - ./deploy/monitoring/dashboards.yaml:/etc/grafana/provisioning/dashboards/trivet.yaml:ro
      - ./deploy/monitoring/dashboards:/etc/grafana/dashboards:ro
    ports: ["127.0.0.1:${GRAFANA_PORT:-3000}:3000"]

networks:
  us:

volumes:
  authority:
  certs:
  password:
  pg1:
  pg2:
  pg3:
  pg4:
  pg5:
  prometheus:
  us-pg1:
