# The HTTP port of each node: those of `moldau up`, and those that deploy/docker-compose.yaml publishes.
# Prometheus reloads this file automatically.
- { targets: ["127.0.0.1:9094"], labels: { cluster: moldau, node: "1" } }
- { targets: ["127.0.0.1:9194"], labels: { cluster: moldau, node: "2" } }
- { targets: ["127.0.0.1:9294"], labels: { cluster: moldau, node: "3" } }
