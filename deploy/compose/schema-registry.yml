# Turns on the schema registry in the three nodes of deploy/docker-compose.yaml:
#   docker compose -f deploy/docker-compose.yaml -f deploy/compose/schema-registry.yml up
# The host connects to http://127.0.0.1:8081, :8181 or :8281; containers of this network use http://moldau-1:8081 and so on.
x-schema-registry: &environment
  MOLDAU_SCHEMA_REGISTRY_LISTENER: ":8081"

services:
  moldau-1:
    environment: *environment
    ports: ["127.0.0.1:8081:8081"]
  moldau-2:
    environment: *environment
    ports: ["127.0.0.1:8181:8081"]
  moldau-3:
    environment: *environment
    ports: ["127.0.0.1:8281:8081"]
