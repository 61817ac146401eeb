# The three nodes of ../docker-compose.yaml, with Prometheus on 127.0.0.1:9090 and Grafana on 127.0.0.1:3000:
# `npm run image`, then `docker compose -f deploy/monitoring/docker-compose.yaml up`.
services:
  moldau-1:
    extends: { file: ../docker-compose.yaml, service: moldau-1 }
  moldau-2:
    extends: { file: ../docker-compose.yaml, service: moldau-2 }
  moldau-3:
    extends: { file: ../docker-compose.yaml, service: moldau-3 }
  prometheus:
    image: prom/prometheus:v3.5.0
    restart: unless-stopped
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus.yaml:/etc/prometheus/prometheus.yml:ro
      - ./nodes-in-compose.yaml:/etc/prometheus/nodes.yaml:ro
      - ./alerts.yaml:/etc/prometheus/alerts.yaml:ro
      - prometheus:/prometheus
  grafana:
    image: grafana/grafana:12.3.1
    restart: unless-stopped
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./grafana/provisioning/datasources.yaml:/etc/grafana/provisioning/datasources/moldau.yaml:ro
      - ./grafana/provisioning/dashboards.yaml:/etc/grafana/provisioning/dashboards/moldau.yaml:ro
      - ./grafana:/etc/grafana/moldau:ro
    environment:
      # Anonymous users may view the dashboards. The login form is disabled.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/moldau/cluster.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"

volumes:
  moldau-1:
  moldau-2:
  moldau-3:
  prometheus:
