# Adds HTTPS and users to compose.yaml. See "Secure the Compose cluster" in docs/how-to/install.md.

x-settings: &settings
  TRIVET_HTTP_CERTS: /secrets/certs/node
  TRIVET_USERS_FILE: /secrets/users/users.json
  TRIVET_HTTP_AUTH: ""
  # Users replace the shared token.
  TRIVET_OPERATOR_TOKEN: ""
  TRIVET_TOKEN: ""

x-volumes: &volumes ["users:/secrets/users:ro"]

services:
  init:
    volumes: ["users:/secrets/users"]
  c1:
    volumes: *volumes
    environment: {<<: *settings, TRIVET_PUBLIC_URL: "https://127.0.0.1:${TRIVET_PORTS:-800}0"}
  w1:
    volumes: *volumes
    environment: {<<: *settings, TRIVET_PUBLIC_URL: "https://127.0.0.1:${TRIVET_PORTS:-800}1"}
  w2:
    volumes: *volumes
    environment: {<<: *settings, TRIVET_PUBLIC_URL: "https://127.0.0.1:${TRIVET_PORTS:-800}2"}
  w3:
    volumes: *volumes
    environment: {<<: *settings, TRIVET_PUBLIC_URL: "https://127.0.0.1:${TRIVET_PORTS:-800}3"}
  w4:
    volumes: *volumes
    environment: {<<: *settings, TRIVET_PUBLIC_URL: "https://127.0.0.1:${TRIVET_PORTS:-800}4"}
  w5:
    volumes: *volumes
    environment: {<<: *settings, TRIVET_PUBLIC_URL: "https://127.0.0.1:${TRIVET_PORTS:-800}5"}

volumes:
  users:
