# Replaces nodes.yaml in the container of docker-compose.yaml.
- { targets: ["moldau-1:9094"], labels: { cluster: moldau, node: "1" } }
- { targets: ["moldau-2:9094"], labels: { cluster: moldau, node: "2" } }
- { targets: ["moldau-3:9094"], labels: { cluster: moldau, node: "3" } }
