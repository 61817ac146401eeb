# Adds an S3 server to the three nodes of deploy/docker-compose.yaml, for trying tiered storage:
#   docker compose -f deploy/docker-compose.yaml -f deploy/compose/tiered-storage.yml up
# Its keys are examples, and only the containers of this network reach it.
x-node: &node
  depends_on:
    bucket: { condition: service_completed_successfully }
  environment:
    MOLDAU_REMOTE_LOG_STORAGE_URL: s3://moldau
    MOLDAU_REMOTE_LOG_STORAGE_S3_ENDPOINT: http://s3:8333
    MOLDAU_REMOTE_LOG_STORAGE_S3_ACCESS_KEY_ID: example
    MOLDAU_REMOTE_LOG_STORAGE_S3_SECRET_ACCESS_KEY: example

services:
  s3:
    image: &seaweedfs ${SEAWEEDFS_IMAGE:-chrislusf/seaweedfs:4.18}
    command: server -s3 -dir=/data -volume.max=0 -master.volumeSizeLimitMB=256 -master.telemetry=false
    restart: unless-stopped
    environment: { AWS_ACCESS_KEY_ID: example, AWS_SECRET_ACCESS_KEY: example }
    volumes: ["s3:/data"]
  bucket:
    image: *seaweedfs
    depends_on: [s3]
    entrypoint:
      - sh
      - -c
      - until echo s3.bucket.list | weed shell -master=s3:9333 | grep -q moldau; do echo 's3.bucket.create -name moldau' | weed shell -master=s3:9333; sleep 1; done
  moldau-1: *node
  moldau-2: *node
  moldau-3: *node

volumes:
  s3:
