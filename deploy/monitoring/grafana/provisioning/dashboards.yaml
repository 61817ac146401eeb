apiVersion: 1
providers:
  - name: moldau
    type: file
    folder: Moldau
    options: { path: /etc/grafana/moldau }
