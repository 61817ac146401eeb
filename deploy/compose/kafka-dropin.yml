# A typical compose file for apache/kafka, with only the image changed. Run `npm run image`, then
# `docker compose -f deploy/compose/kafka-dropin.yml up`. The host connects to 127.0.0.1:31092, containers to broker-1:19092.
x-image: &image
  image: moldau/moldau:dev

x-broker: &broker
  <<: *image
  depends_on: [controller]
  healthcheck:
    test: /opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server localhost:9092 || exit 1
    interval: 2s
    timeout: 10s
    retries: 15

x-environment: &environment
  CLUSTER_ID: 4L6g3nShT-eMCtK--X86sw
  KAFKA_PROCESS_ROLES: broker
  KAFKA_LISTENERS: INTERNAL://:19092,EXTERNAL://:9092
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
  KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
  KAFKA_LOG_RETENTION_HOURS: 168
  KAFKA_HEAP_OPTS: -Xmx512m

services:
  controller:
    <<: *image
    environment:
      CLUSTER_ID: 4L6g3nShT-eMCtK--X86sw
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: controller
      KAFKA_LISTENERS: CONTROLLER://:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: ["controller:/var/lib/kafka/data"]

  broker-1:
    <<: *broker
    ports: ["127.0.0.1:31092:9092"]
    volumes: ["./config:/mnt/shared/config:ro", "broker-1:/var/lib/kafka/data"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://broker-1:19092,EXTERNAL://localhost:31092

  broker-2:
    <<: *broker
    ports: ["127.0.0.1:31192:9092"]
    volumes: ["./config:/mnt/shared/config:ro", "broker-2:/var/lib/kafka/data"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://broker-2:19092,EXTERNAL://localhost:31192

  broker-3:
    <<: *broker
    ports: ["127.0.0.1:31292:9092"]
    volumes: ["./config:/mnt/shared/config:ro", "broker-3:/var/lib/kafka/data"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 4
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://broker-3:19092,EXTERNAL://localhost:31292

  topics:
    <<: *image
    depends_on:
      broker-1: { condition: service_healthy }
      broker-2: { condition: service_healthy }
      broker-3: { condition: service_healthy }
    command:
      - bash
      - -c
      - |
        kafka="/opt/kafka/bin/kafka-topics.sh --bootstrap-server broker-1:19092"
        $$kafka --create --if-not-exists --topic orders --partitions 3 --replication-factor 3 --config min.insync.replicas=2
        $$kafka --create --if-not-exists --topic bills --partitions 1 --replication-factor 3
        $$kafka --list

volumes:
  controller:
  broker-1:
  broker-2:
  broker-3:
