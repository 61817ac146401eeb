{{- $files := include "moldau.files" . | fromYaml -}}
{{- with include "moldau.formerClusterFile" . -}}
  {{- $files = merge (dict "cluster.json" . "next-cluster.json" (get $files "cluster.json")) $files -}}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "moldau.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
data:
  {{- toYaml $files | nindent 2 }}
  # The Job before the next upgrade reads these.
  replicas: {{ int .Values.replicas | quote }}
  storageClass: {{ (include "moldau.storageClass" . | fromJson).name | quote }}
---
# The Job rejects an upgrade that changes the name, because Kubernetes would replace the cluster with an empty one.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "moldau.nameRecord" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
data:
  name: {{ include "moldau.name" . | quote }}
