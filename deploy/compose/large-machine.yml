# One container that runs about one node per core: `npm run image`, then `docker compose -f deploy/compose/large-machine.yml up`.
# Several machines form one cluster if each has its own MACHINE_HOST and MACHINE_FIRST_ID, and all have the same MACHINE_VOTERS:
# see docs/operations/deployment.md.
services:
  moldau:
    image: moldau/moldau:dev
    restart: unless-stopped
    stop_grace_period: 20s
    # Each node has three ports, and no proxy has to copy the records.
    network_mode: host
    volumes: ["moldau:/var/lib/moldau"]
    command:
      - up
      - --dir=/var/lib/moldau
      - --restart
      - --nodes=${MACHINE_NODES:-12}
      - --voters=${MACHINE_VOTERS:-3}
      - --first-id=${MACHINE_FIRST_ID:-1}
      - --host=${MACHINE_HOST:-127.0.0.1}
      - --port=${MACHINE_PORT:-9092}

volumes:
  moldau:
