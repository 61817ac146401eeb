{{- /* A pod without an IP address is no target of Prometheus. Only the release knows how many targets there should be. */ -}}
{{- $monitor := .Values.serviceMonitor -}}
{{- $isWanted := ternary $monitor.podAlerts $monitor.alerts (kindIs "bool" $monitor.podAlerts) -}}
{{- if and $monitor.enabled $isWanted -}}
{{- $name := include "moldau.name" . -}}
{{- $targets := printf `up{cluster="%s/%s",instance=~"%s-[0-9]+"}` .Release.Namespace $name $name -}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}-pods
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "moldau.texts" (list (include "moldau.labels" . | fromYaml) $monitor.labels) | nindent 4 }}
spec:
  groups:
    - name: moldau-pods
      rules:
        - alert: AllPodsMissing
          expr: absent({{ $targets }})
          for: 2m
          labels: { severity: critical }
          annotations:
            summary: Prometheus finds no pod of {{ .Release.Namespace }}/{{ $name }}, so the cluster is probably down. Check whether its pods are Pending.
            runbook: docs/operations/runbook.md#pod-that-is-not-ready
        - alert: PodsMissing
          # Each pod is the target of two jobs. Without the 0, the loss of the last pod would resolve the alert.
          expr: |
            (
              count by (cluster) (group by (cluster, instance) ({{ $targets }}))
              or 0 * absent({{ $targets }})
            ) < {{ int .Values.replicas }}
          for: 5m
          labels: { severity: critical }
          annotations:
            summary: Prometheus finds {{ "{{ $value }}" }} of the {{ int .Values.replicas }} pods of {{ .Release.Namespace }}/{{ $name }}. Check whether the others are Pending.
            runbook: docs/operations/runbook.md#pod-that-is-not-ready
{{- end }}
