{{/* The settings that `config` may override. */}}
{{- define "moldau.defaultSettings" -}}
default.replication.factor: {{ min 3 .Values.replicas }}
{{- /* A partition with one replica needs only that one. The cluster keeps this value when it grows. */}}
min.insync.replicas: 2
{{- if lt (int .Values.replicas) 3 }}
offsets.topic.replication.factor: {{ int .Values.replicas }}
transaction.state.log.replication.factor: {{ int .Values.replicas }}
{{- end }}
{{- if .Values.sasl.enabled }}
authorizer.class.name: moldau
{{- else if eq .Values.tls.clientAuth "required" }}
{{- /* The kubelet's probes have no certificate. All other pages of the HTTP port require one. */}}
listener.name.http.ssl.client.auth: requested
{{- end }}
{{- end -}}

{{- define "moldau.clientProtocol" -}}
{{- if .Values.sasl.enabled }}SASL_{{ end }}{{ ternary "SSL" "PLAINTEXT" .Values.tls.enabled -}}
{{- end -}}

{{/* The settings that follow from other values, and are the same on all pods. */}}
{{- define "moldau.fixedSettings" -}}
{{- $protocol := include "moldau.clientProtocol" . -}}
{{- $listeners := list "CLIENT://:9092" -}}
{{- $protocols := list (print "CLIENT:" $protocol) (print "PEER:" (ternary "SSL" $protocol .Values.tls.enabled)) -}}
{{- $protocols = append $protocols (ternary "HTTP:SSL" "HTTP:PLAINTEXT" .Values.tls.enabled) -}}
{{- if .Values.external.enabled -}}
  {{- $listeners = append $listeners "EXTERNAL://:9095" -}}
  {{- $protocols = append $protocols (print "EXTERNAL:" $protocol) -}}
{{- end -}}
{{- $directories := list -}}
{{- range include "moldau.dataVolumes" . | fromYamlArray }}{{ $directories = append $directories (print .mountPath "/data") }}{{ end -}}
process.roles: broker,controller
controller.quorum.founding: all
listeners: {{ join "," $listeners | quote }}
peer.listener: ":9093"
http.listener: ":9094"
{{- if (.Values.schemaRegistry).enabled }}
schema.registry.listener: ":8081"
{{- end }}
listener.security.protocol.map: {{ join "," $protocols | quote }}
log.dirs: {{ join "," $directories }}
controlled.shutdown.safe.wait.ms: {{ mul .Values.safeStopSeconds 1000 }}
shutdown.on.sighup: false
{{- if .Values.tls.enabled }}
ssl.keystore.location: /etc/moldau/tls/tls.crt
ssl.keystore.key.location: /etc/moldau/tls/tls.key
ssl.truststore.location: /etc/moldau/tls/ca.crt
{{- if ne .Values.tls.clientAuth "none" }}
listener.name.client.ssl.client.auth: {{ .Values.tls.clientAuth }}
{{- if .Values.external.enabled }}
listener.name.external.ssl.client.auth: {{ .Values.tls.clientAuth }}
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.sasl.enabled }}
sasl.enabled.mechanisms: {{ join "," .Values.sasl.mechanisms }}
{{- end }}
{{- include "moldau.storeSettings" . }}
{{- end -}}

{{/* Everything that write-settings.mjs needs, except the founders. A change restarts the pods. */}}
{{- define "moldau.clusterFile" -}}
{{- $user := include "moldau.configSettings" . | fromJson -}}
{{- $settings := dict -}}
{{- range $name, $value := merge (include "moldau.fixedSettings" . | fromYaml) (include "moldau.defaultSettings" . | fromYaml) -}}
  {{- if not (hasKey $user (include "moldau.comparable" $name)) }}{{ $_ := set $settings $name (include "moldau.text" $value) }}{{ end -}}
{{- end -}}
{{- range $comparable, $setting := omit $user "superusers" }}{{ $_ := set $settings $setting.name $setting.text }}{{ end -}}
{{- with $user.superusers }}{{ $_ := set $settings "super.users" .text }}{{ end -}}
{{- $cluster := dict "settings" $settings "podDomain" (include "moldau.podDomain" .) "protocol" (include "moldau.clientProtocol" .) -}}
{{- if .Values.sasl.enabled }}{{ $_ := set $cluster "saslDirectory" "/etc/moldau/sasl" }}{{ end -}}
{{- if .Values.external.enabled }}{{ $_ := set $cluster "external" (pick .Values.external "type" "host" "port") }}{{ end -}}
{{- toPrettyJson $cluster -}}
{{- end -}}

{{/*
The first three pods found the cluster. The others are seeds: founders that have all lost their volumes join the cluster
of a seed that responds. Two pods are both seeds, so that each waits for the other and only one becomes a voter.
*/}}
{{- define "moldau.foundersFile" -}}
{{- $founders := ternary 0 3 (eq (int .Values.replicas) 2) -}}
{{- $voters := list -}}
{{- $seeds := list -}}
{{- range until (int .Values.replicas) -}}
  {{- $address := printf "%s-%d.%s:9093" (include "moldau.name" $) . (include "moldau.podDomain" $) -}}
  {{- if lt . $founders }}{{ $voters = append $voters (printf "%d@%s" . $address) }}{{ else }}{{ $seeds = append $seeds $address }}{{ end -}}
{{- end -}}
{{- $file := dict "controller.quorum.voters" (join "," $voters) "controller.quorum.bootstrap.servers" (join "," $seeds) -}}
{{- /* An upgrade with --reuse-values may lack the value. */ -}}
{{- if eq (toString .Values.allowFounding) "false" }}{{ $_ := set $file "controller.quorum.founding" "never" }}{{ end -}}
{{- toPrettyJson $file -}}
{{- end -}}

{{/* The files in /etc/moldau/chart. */}}
{{- define "moldau.files" -}}
cluster.json: {{ include "moldau.clusterFile" . | toYaml }}
founders.json: {{ include "moldau.foundersFile" . | toYaml }}
write-settings.mjs: {{ .Files.Get "files/write-settings.mjs" | toYaml }}
{{- end -}}

{{/*
Pods that the chart of version 0.2.0 has created read cluster.json from the ConfigMap whenever they restart. This is the
installed file for as long as such a pod may exist, and otherwise empty. It is empty too where `lookup` finds nothing.
*/}}
{{- define "moldau.formerClusterFile" -}}
{{- $name := include "moldau.name" . -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- $isFormer := not (dig "spec" "template" "metadata" "annotations" "moldau/cluster.json" "" .) -}}
  {{- if or $isFormer (ne (dig "status" "currentRevision" "" .) (dig "status" "updateRevision" "" .)) -}}
    {{- lookup "v1" "ConfigMap" $.Release.Namespace $name | dig "data" "cluster.json" "" -}}
  {{- end -}}
{{- end -}}
{{- end -}}
