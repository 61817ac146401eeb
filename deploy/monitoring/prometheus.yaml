# `prometheus --config.file=deploy/monitoring/prometheus.yaml` scrapes the nodes in nodes.yaml.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yaml]

scrape_configs:
  # The metrics of each node.
  - job_name: moldau
    file_sd_configs: [{ files: [nodes.yaml] }]
    # Strimzi's dashboards select by these Kubernetes labels.
    relabel_configs:
      - &namespace { target_label: namespace, replacement: moldau }
      - &cluster { target_label: strimzi_io_cluster, source_labels: [cluster] }
      - { target_label: strimzi_io_name, source_labels: [cluster], replacement: $1-kafka }
      - { target_label: kubernetes_pod_name, source_labels: [cluster, node], separator: "-" }
      - { target_label: container, replacement: kafka }

  # Offsets and consumer lag. All nodes are scraped, and one broker reports them.
  - job_name: moldau-cluster
    metrics_path: /metrics/cluster
    file_sd_configs: [{ files: [nodes.yaml] }]
    relabel_configs: [*namespace, *cluster]
    # No label identifies that broker, so the series continue when another broker takes over.
    metric_relabel_configs:
      - { target_label: instance, source_labels: [cluster] }
      - { action: labeldrop, regex: node }
