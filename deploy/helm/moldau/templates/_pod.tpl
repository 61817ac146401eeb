{{/* What the pods of the nodes and of the Job have in common. */}}
{{- define "moldau.podSpec" -}}
automountServiceAccountToken: false
# The variables of a Service named moldau or kafka would look like settings.
enableServiceLinks: false
{{- with (include "moldau.globalValues" . | fromJson).imagePullSecrets }}
{{ toYaml (dict "imagePullSecrets" .) }}
{{- end }}
{{- range list "tolerations" "priorityClassName" "serviceAccountName" }}
{{- if get $.Values . }}
{{ toYaml (pick $.Values .) }}
{{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- include "moldau.texts" (list .) | nindent 2 }}
{{- end }}
{{- /* An empty text removes a default, because Helm ignores a null in the values.yaml of a parent chart. */ -}}
{{- $context := dict }}
{{- range $name, $value := .Values.podSecurityContext }}
{{- if ne (toString $value) "" }}{{ $_ := set $context $name $value }}{{ end }}
{{- end }}
{{- with $context }}
securityContext: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "moldau.container" -}}
image: {{ printf "%s:%s" (include "moldau.imageRepository" .) (include "moldau.text" .Values.image.tag) | toJson }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
{{- with .Values.securityContext }}
securityContext: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "moldau.env" -}}
- { name: HOST_IP, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }
{{- include "moldau.storeEnv" . }}
{{- range .Values.extraEnv }}
{{- $variable := omit . "value" }}
{{- $setting := include "moldau.variableSetting" . | fromJson }}
{{- if not (kindIs "invalid" .value) }}{{ $_ := set $variable "value" (dig "text" (include "moldau.text" .value) $setting) }}{{ end }}
{{ toYaml (list $variable) }}
{{- end }}
{{- end -}}

{{- define "moldau.volumeMounts" -}}
- { name: chart, mountPath: /etc/moldau/chart, readOnly: true }
- { name: settings, mountPath: /run/moldau }
- { name: tmp, mountPath: /tmp }
{{- if .Values.tls.enabled }}
- { name: tls, mountPath: /etc/moldau/tls, readOnly: true }
{{- end }}
{{- if .Values.sasl.enabled }}
- { name: sasl, mountPath: /etc/moldau/sasl, readOnly: true }
{{- end }}
{{- if include "moldau.storeTruststore" . }}
- { name: store-truststore, mountPath: /etc/moldau/store, readOnly: true }
{{- end }}
{{- with .Values.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* The Secrets name their keys, so that the events of a pod report a missing one. */}}
{{- define "moldau.volumes" -}}
# The settings contain passwords, so they stay off the disk.
- { name: settings, emptyDir: { medium: Memory } }
- { name: tmp, emptyDir: {} }
{{- if .Values.tls.enabled }}
- name: tls
  secret:
    secretName: {{ .Values.tls.existingSecret | quote }}
    defaultMode: 288 # 0440
    items:
      - { key: tls.crt, path: tls.crt }
      - { key: tls.key, path: tls.key }
      - { key: ca.crt, path: ca.crt }
{{- end }}
{{- if .Values.sasl.enabled }}
- name: sasl
  secret:
    secretName: {{ .Values.sasl.existingSecret | quote }}
    defaultMode: 288 # 0440
    items:
      - { key: username, path: username }
      - { key: password, path: password }
      {{- if not .Values.tls.enabled }}
      - { key: node-password, path: node-password }
      {{- end }}
{{- end }}
{{- with include "moldau.storeTruststore" . }}
- name: store-truststore
  {{- . | nindent 2 }}
{{- end }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end -}}
