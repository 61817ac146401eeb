{{- include "moldau.checks" . -}}
{{- $name := include "moldau.name" . -}}
{{- $selector := include "moldau.selector" . | fromYaml -}}
{{- $scheme := ternary "HTTPS" "HTTP" .Values.tls.enabled -}}
{{- /* The settings are part of the pod, so that a pod of the former revision restarts with the former settings. */ -}}
{{- $files := dict "moldau/cluster.json" (include "moldau.clusterFile" .) "moldau/write-settings.mjs" (.Files.Get "files/write-settings.mjs") -}}
{{- $class := include "moldau.storageClass" . | fromJson -}}
{{- range include "moldau.warnings" . | splitList "\n" | compact }}{{ printf "# %s\n" . }}{{ end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
spec:
  replicas: {{ int .Values.replicas }}
  serviceName: {{ $name }}-headless
  # A pod is ready only with a quorum, so the pods must start together. Updates still go one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy: { type: RollingUpdate }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- include "moldau.texts" (list .Values.podLabels $selector) | nindent 8 }}
      annotations: {{- include "moldau.texts" (list .Values.podAnnotations $files) | nindent 8 }}
    spec:
      {{- include "moldau.podSpec" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ add .Values.safeStopSeconds 30 }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range . }}
        - {{ ternary . (merge (dict "labelSelector" (dict "matchLabels" $selector)) .) (hasKey . "labelSelector") | toJson }}
        {{- end }}
      {{- end }}
      containers:
        - name: moldau
          {{- include "moldau.container" . | nindent 10 }}
          command:
            - sh
            - -c
            - node /etc/moldau/chart/write-settings.mjs /run/moldau && exec moldau server /run/moldau/server.properties
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            {{- with .Values.rackLabel }}
            - { name: POD_RACK, valueFrom: { fieldRef: { fieldPath: "metadata.labels['{{ . }}']" } } }
            {{- end }}
            # With this, `kubectl exec POD -- moldau …` needs no connection options.
            - { name: MOLDAU_CONFIG, value: /run/moldau/client.properties }
            {{- include "moldau.env" . | nindent 12 }}
          ports:
            - { name: client, containerPort: 9092 }
            - { name: peer, containerPort: 9093 }
            - { name: http, containerPort: 9094 }
            {{- if (.Values.schemaRegistry).enabled }}
            - { name: schema-registry, containerPort: 8081 }
            {{- end }}
            {{- if .Values.external.enabled }}
            - { name: external, containerPort: 9095 }
            {{- end }}
          startupProbe:
            httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: "/readyz?for=rollout", port: http, scheme: {{ $scheme }} }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 3
          {{- with .Values.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          volumeMounts:
            {{- include "moldau.dataVolumes" . | nindent 12 }}
            {{- include "moldau.volumeMounts" . | nindent 12 }}
      volumes:
        - name: chart
          projected:
            sources:
              - downwardAPI:
                  items:
                    {{- range $annotation, $_ := $files }}
                    - { path: {{ base $annotation }}, fieldRef: { fieldPath: "metadata.annotations['{{ $annotation }}']" } }
                    {{- end }}
              # All revisions share the founders, so that adding or removing pods restarts no other pod.
              - configMap: { name: {{ $name | quote }}, items: [{ key: founders.json, path: founders.json }] }
        {{- include "moldau.volumes" . | nindent 8 }}
  volumeClaimTemplates:
    {{- range include "moldau.dataVolumes" . | fromYamlArray }}
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: {{ .name }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $class.name }}
        storageClassName: {{ ternary "" . (eq . "-") | quote }}
        {{- end }}
        resources:
          requests: { storage: {{ $.Values.persistence.size | quote }} }
    {{- end }}
