{{- $name := include "moldau.name" . -}}
# Clients bootstrap from the pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
spec:
  selector: {{- include "moldau.selector" . | nindent 4 }}
  ports:
    - { name: client, port: 9092, targetPort: client }
    - { name: http, port: 9094, targetPort: http }
    {{- if (.Values.schemaRegistry).enabled }}
    - { name: schema-registry, port: 8081, targetPort: schema-registry }
    {{- end }}
---
# Gives each pod its host name. Nodes and clients need it while the pod catches up, and while it waits to stop.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-headless
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "moldau.labels" . | nindent 4 }}
    app.kubernetes.io/component: headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "moldau.selector" . | nindent 4 }}
  ports:
    - { name: client, port: 9092, targetPort: client }
    - { name: peer, port: 9093, targetPort: peer }
    - { name: http, port: 9094, targetPort: http }
{{- $external := .Values.external }}
{{- range $id := until (ternary (int .Values.replicas) 0 $external.enabled) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-ext-{{ $id }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "moldau.labels" $ | nindent 4 }}
  {{- with $external.annotations }}
  annotations:
    {{- range $key, $value := . }}
    {{ toJson $key }}: {{ include "moldau.text" $value | replace "{id}" (toString $id) | toJson }}
    {{- end }}
  {{- end }}
spec:
  type: {{ $external.type }}
  publishNotReadyAddresses: true
  {{- with $external.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector:
    {{- include "moldau.selector" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $id }}
  ports:
    - name: external
      port: {{ int $external.port }}
      targetPort: external
      {{- if eq $external.type "NodePort" }}
      nodePort: {{ add $external.port $id }}
      {{- end }}
{{- end }}
