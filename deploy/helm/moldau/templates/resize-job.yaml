{{- $name := include "moldau.name" . -}}
{{- $labels := set (include "moldau.selector" . | fromYaml) "app.kubernetes.io/component" "resize" -}}
{{- $class := include "moldau.storageClass" . | fromJson -}}
{{- $timeout := .Values.decommissionTimeout -}}
{{- $seconds := mul (regexFind `\d+` $timeout) (get (dict "s" 1 "m" 60 "h" 3600) (trunc -1 $timeout)) -}}
# The Job reads the new settings, so a setting that a node would reject fails the upgrade before any pod restarts.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-resize
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data:
  {{- include "moldau.files" . | nindent 2 }}
  resize.mjs: {{ .Files.Get "files/resize.mjs" | toYaml | indent 2 | trim }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-resize
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  # Otherwise a pod that waits for its image or a Secret could decommission nodes long after the upgrade has failed.
  activeDeadlineSeconds: {{ add $seconds 600 }}
  # The log stays for a day, because it may hold a warning.
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels: {{- include "moldau.texts" (list .Values.podLabels $labels) | nindent 8 }}
      annotations: {{- include "moldau.texts" (list .Values.podAnnotations) | nindent 8 }}
    spec:
      {{- include "moldau.podSpec" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: resize
          {{- include "moldau.container" . | nindent 10 }}
          command:
            - sh
            - -c
            - >-
              node /etc/moldau/chart/write-settings.mjs /run/moldau --strict &&
              exec node /etc/moldau/chart/resize.mjs --as-node /run/moldau/server.properties --replicas {{ int .Values.replicas }}
              --name {{ $name }} --previous /etc/moldau/previous --timeout {{ $timeout }}
              {{- if $class.isUnchecked }} --storage-class={{ $class.name }}
              {{- if and $class.name (not .Values.persistence.storageClass) }} --class-is-global{{ end }}{{ end }}
          env:
            # The Job connects with the settings of the first node.
            - { name: POD_NAME, value: {{ $name }}-0 }
            {{- include "moldau.env" . | nindent 12 }}
          resources:
            requests: { cpu: 100m, memory: 128Mi }
            limits: { memory: 512Mi }
          volumeMounts:
            - { name: previous, mountPath: /etc/moldau/previous, readOnly: true }
            {{- include "moldau.volumeMounts" . | nindent 12 }}
      volumes:
        - { name: chart, configMap: { name: {{ $name }}-resize } }
        # Argo CD runs the Job before the first installation too, when these ConfigMaps are missing.
        - name: previous
          projected:
            sources:
              - configMap: { name: {{ $name | quote }}, optional: true }
              - configMap: { name: {{ include "moldau.nameRecord" . | quote }}, optional: true }
        {{- include "moldau.volumes" . | nindent 8 }}
