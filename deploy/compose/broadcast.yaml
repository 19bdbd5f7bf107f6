# Three processes of a broadcast cluster on one machine. docs/deploy.md is the manual.
#
#   export PAXON_TOKEN=$(openssl rand -hex 32)
#   docker compose --file deploy/compose/broadcast.yaml up --build --wait
#   curl --oauth2-bearer "$PAXON_TOKEN" -d hello http://127.0.0.1:7201/v1/broadcast
name: paxon

x-process: &process
  build:
    context: ../..
    dockerfile: deploy/docker/Dockerfile
  command: [node]
  restart: on-failure # A removed member ends with status 0, and stays down.
  stop_grace_period: 1m
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-cluster: &cluster
  PAXON_CLUSTER: ${PAXON_CLUSTER:-demo}
  PAXON_TRUSTED_NETWORK: links # They stay on the project's own network.
  # Before Docker 28, the local network reaches a port although it is published on 127.0.0.1.
  PAXON_API_TOKENS: ${PAXON_TOKEN:?set it to a secret of your own}
  PAXON_TOKEN: ${PAXON_TOKEN} # For the health check, and the commands of "docker compose exec".
  PAXON_AUTO_INIT: "true" # A trial needs no "paxon init". Remove this line before you store real data.
  PAXON_PEERS: 1=p1:7101,2=p2:7101,3=p3:7101
  PAXON_API: ":7201"

# The ports have no TLS. Before you publish one beyond 127.0.0.1, see docs/security.md.
services:
  p1:
    <<: *process
    environment: {<<: *cluster, PAXON_PROCESS: 1}
    volumes: ["p1:/var/lib/paxon"]
    ports: ["127.0.0.1:7201:7201"]
  p2:
    <<: *process
    environment: {<<: *cluster, PAXON_PROCESS: 2}
    volumes: ["p2:/var/lib/paxon"]
    ports: ["127.0.0.1:7202:7201"]
  p3:
    <<: *process
    environment: {<<: *cluster, PAXON_PROCESS: 3}
    volumes: ["p3:/var/lib/paxon"]
    ports: ["127.0.0.1:7203:7201"]
  # It starts only if it is named, and waits for "paxon members add 4=p4:7101".
  p4:
    <<: *process
    profiles: [joining]
    environment: {<<: *cluster, PAXON_PROCESS: 4, PAXON_JOIN_AS: "p4:7101"}
    volumes: ["p4:/var/lib/paxon"]
    ports: ["127.0.0.1:7204:7201"]

volumes:
  p1:
  p2:
  p3:
  p4:
