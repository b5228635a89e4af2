# A hub that signs, seats that compute, and what shows how they are. The image `conun` is made from a release: docs/start/install.md.
# docs/operate/data-centre.md says in which order to start this.
name: conun

x-worker: &worker
  image: conun
  pull_policy: never
  init: true
  restart: unless-stopped

x-hub: &hub
  <<: *worker
  # Time to stop cleanly. A coordinator keeps its claims while it is stopped.
  stop_grace_period: 60s
  entrypoint: ["sh", "-c"]
  command:
    - |
      [ -z "$$CONUN_STORE_POSTGRES" ] || export PGPASSWORD="$$(cat /run/secrets/postgres_password)"
      exec conun-worker start
  secrets: [operator.json, operator_password, postgres_password]
  healthcheck:
    test:
      - CMD
      - bash
      - -c
      - |-
        exec 3<>/dev/tcp/127.0.0.1/8558 && printf 'GET /healthz HTTP/1.0\r\nHost: localhost\r\n\r\n' >&3 && grep -q '200 OK' <&3
    interval: 30s
    timeout: 5s
    start_period: 1m

x-hub-settings: &hub-settings
  CONUN_CONFIG_DIR: /etc/conun
  CONUN_KEY_FILE: /run/secrets/operator.json
  CONUN_KEY_PASSWORD_FILE: /run/secrets/operator_password
  CONUN_FLEET_ENABLED: "true"
  CONUN_MONITOR_ENABLED: "true"
  CONUN_MONITOR_HOST: 0.0.0.0
  # Empty: the hub is alone. With a standby: postgres://conun@postgres/conun
  CONUN_STORE_POSTGRES: ${CONUN_STORE_POSTGRES:-}

services:
  hub:
    <<: *hub
    environment:
      <<: *hub-settings
      CONUN_FLEET_HOST: hub
    volumes:
      - ./config:/etc/conun:ro
      - hub:/var/lib/conun

  # Takes over when the hub ends. It has the same key, and protects from more on another machine.
  standby:
    <<: *hub
    profiles: [standby]
    environment:
      <<: *hub-settings
      CONUN_FLEET_HOST: standby
    volumes:
      - ./config:/etc/conun:ro
      - standby:/var/lib/conun
    depends_on:
      postgres:
        condition: service_healthy

  postgres:
    image: docker.io/library/postgres:17
    profiles: [standby]
    restart: unless-stopped
    environment:
      POSTGRES_USER: conun
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password
    secrets: [postgres_password]
    volumes:
      - postgres:/var/lib/postgresql/data
    healthcheck:
      test: ["CMD", "pg_isready", "-U", "conun"]
      interval: 10s
      timeout: 5s
      retries: 5

  # One for each machine: it uses all cores that it gets.
  seat:
    <<: *worker
    hostname: ${SEAT_NAME:-seat}
    entrypoint: ["conun-worker"]
    command: ["join", "--code-file", "/run/secrets/join_code", "--group", "servers"]
    secrets: [join_code]
    healthcheck:
      # A connection to port 8557 (hexadecimal 216D) that stands.
      test: ["CMD", "grep", "-q", ":216D 01 ", "/proc/net/tcp", "/proc/net/tcp6"]
      interval: 30s
      start_period: 1m

  prometheus:
    image: docker.io/prom/prometheus:v3.5.0
    restart: unless-stopped
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus:/etc/prometheus:ro
      - prometheus:/prometheus
    healthcheck:
      test: ["CMD", "wget", "-q", "--spider", "http://127.0.0.1:9090/-/healthy"]
      interval: 30s

  grafana:
    image: docker.io/grafana/grafana:12.2.0
    restart: unless-stopped
    ports: ["127.0.0.1:3000:3000"]
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/grafana_password
    secrets: [grafana_password]
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana
    healthcheck:
      test: ["CMD", "wget", "-q", "--spider", "http://127.0.0.1:3000/api/health"]
      interval: 30s

  # Makes key and configuration: docker compose run --rm setup init --network NAME --owner 0xYOURS
  setup:
    <<: *worker
    profiles: [setup]
    restart: "no"
    environment:
      CONUN_CONFIG_DIR: /etc/conun
      CONUN_KEY_FILE: /keys/operator.json
      CONUN_KEY_PASSWORD_FILE: /keys/operator_password
    volumes:
      - ./config:/etc/conun
      - ./secrets:/keys

volumes:
  hub:
  standby:
  postgres:
  prometheus:
  grafana:

secrets:
  operator.json:
    file: ./secrets/operator.json
  operator_password:
    file: ./secrets/operator_password
  join_code:
    file: ./secrets/join_code
  postgres_password:
    file: ./secrets/postgres_password
  grafana_password:
    file: ./secrets/grafana_password
