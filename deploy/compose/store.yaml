# Three processes of the store on one machine. docs/deploy.md is the manual.
#
#   export PAXON_REQUIREPASS=$(openssl rand -hex 32)
#   docker compose --file deploy/compose/store.yaml up --build --wait
#   REDISCLI_AUTH=$PAXON_REQUIREPASS redis-cli -p 6379 set colour green
name: paxon-kv

x-process: &process
  build:
    context: ../..
    dockerfile: deploy/docker/Dockerfile
  command: [kv, node]
  restart: on-failure # A removed member ends with status 0, and stays down.
  stop_grace_period: 1m
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-cluster: &cluster
  PAXON_CLUSTER: ${PAXON_CLUSTER:-shop}
  PAXON_TRUSTED_NETWORK: links # They stay on the project's own network.
  # Before Docker 28, the local network reaches a port although it is published on 127.0.0.1.
  PAXON_REQUIREPASS: ${PAXON_REQUIREPASS:?set it to a secret of your own}
  PAXON_AUTO_INIT: "true" # A trial needs no "paxon init". Remove this line before you store real data.
  PAXON_PEERS: 1=p1:7101,2=p2:7101,3=p3:7101
  PAXON_REDIS: ":6379"
  PAXON_METRICS: ":7201"
  PAXON_ENGINE: ordered # Or registers, which has no leader. Only a restore changes the engine of a store.

# The ports have no TLS. Before you publish one beyond 127.0.0.1, see docs/security.md.
services:
  p1:
    <<: *process
    environment: {<<: *cluster, PAXON_PROCESS: 1}
    volumes: ["p1:/var/lib/paxon"]
    ports: ["127.0.0.1:6379:6379", "127.0.0.1:7211:7201"]
  p2:
    <<: *process
    environment: {<<: *cluster, PAXON_PROCESS: 2}
    volumes: ["p2:/var/lib/paxon"]
    ports: ["127.0.0.1:6380:6379", "127.0.0.1:7212:7201"]
  p3:
    <<: *process
    environment: {<<: *cluster, PAXON_PROCESS: 3}
    volumes: ["p3:/var/lib/paxon"]
    ports: ["127.0.0.1:6381:6379", "127.0.0.1:7213:7201"]
  # It starts only if it is named, and waits for "paxon kv members add 4=p4:7101".
  p4:
    <<: *process
    profiles: [joining]
    environment: {<<: *cluster, PAXON_PROCESS: 4, PAXON_JOIN_AS: "p4:7101"}
    volumes: ["p4:/var/lib/paxon"]
    ports: ["127.0.0.1:6382:6379", "127.0.0.1:7214:7201"]

volumes:
  p1:
  p2:
  p3:
  p4:
