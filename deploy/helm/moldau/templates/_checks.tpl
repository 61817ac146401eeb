{{/* Fails for values that the schema admits, but that cannot work. */}}
{{- define "moldau.checks" -}}
{{- include "moldau.checkForms" . -}}
{{- $name := include "moldau.name" . -}}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,50}[a-z0-9])?$" $name) -}}
  {{- fail (printf "%q cannot name a StatefulSet and a Service; set fullnameOverride to at most 52 lower-case letters, digits and dashes, with a letter first" $name) -}}
{{- end -}}
{{- range $key, $_ := include "moldau.selector" . | fromYaml -}}
  {{- if hasKey ($.Values.podLabels | default dict) $key -}}
    {{- fail (printf "podLabels has %s, by which the chart selects its pods; remove it" $key) -}}
  {{- end -}}
{{- end -}}
{{- range .Values.extraVolumeMounts -}}
  {{- if regexMatch `^/var/lib/moldau(-\d+)?(/data(/.*)?)?$` (clean (toString .mountPath)) -}}
    {{- fail (printf "extraVolumeMounts has %s, which would hide the node's data; mount it elsewhere, or use the value persistence" .mountPath) -}}
  {{- end -}}
{{- end -}}
{{- include "moldau.checkImage" . -}}
{{- include "moldau.checkResources" . -}}
{{- include "moldau.checkSize" . -}}
{{- include "moldau.checkSettings" . -}}
{{- include "moldau.checkSecretSettings" . -}}
{{- include "moldau.checkSecurity" . -}}
{{- include "moldau.checkExternal" . -}}
{{- include "moldau.checkTieredStorage" . -}}
{{- end -}}

{{- define "moldau.checkImage" -}}
{{- if kindIs "float64" .Values.image.tag -}}
  {{- fail "image.tag is a number, which YAML may have changed, as from 1.0 to 1; put it in quotes" -}}
{{- else if regexMatch `:[^/]*$` .Values.image.repository -}}
  {{- fail (printf "image.repository is %q, which ends with a tag or a digest; move it to image.tag" .Values.image.repository) -}}
{{- end -}}
{{- end -}}

{{/* A Kubernetes quantity as a number. */}}
{{- define "moldau.quantity" -}}
{{- $text := include "moldau.text" . -}}
{{- $unit := regexFind `[a-zA-Z]*$` $text -}}
{{- $factors := dict "" 1 "n" 1e-9 "u" 1e-6 "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "E" 1e18 -}}
{{- $factor := 1 }}{{ range list "Ki" "Mi" "Gi" "Ti" "Pi" "Ei" }}{{ $factor = mul $factor 1024 }}{{ $_ := set $factors . $factor }}{{ end -}}
{{- mulf (trimSuffix $unit $text) (get $factors $unit) -}}
{{- end -}}

{{/* Kubernetes rejects this and the next only after the Job, which may have decommissioned nodes by then. */}}
{{- define "moldau.checkResources" -}}
{{- range $name, $request := (.Values.resources).requests -}}
  {{- $limit := get (($.Values.resources).limits | default dict) $name -}}
  {{- if and $limit $request (gt (include "moldau.quantity" $request | float64) (include "moldau.quantity" $limit | float64)) -}}
    {{- fail (printf "resources.requests.%s is %s, but its limit is %s; raise resources.limits.%s too" $name (include "moldau.text" $request) (include "moldau.text" $limit) $name) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* An upgrade that removes no pod is left to Kubernetes, because a parent chart's hook may replace the StatefulSet. */}}
{{- define "moldau.checkSize" -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "moldau.name" .) -}}
  {{- $size := $.Values.persistence.size -}}
  {{- $installed := (first .spec.volumeClaimTemplates).spec.resources.requests.storage -}}
  {{- if and (lt (int $.Values.replicas) (int .spec.replicas)) (ne (include "moldau.quantity" $size) (include "moldau.quantity" $installed)) -}}
    {{- fail (printf "persistence.size is %q, but an upgrade cannot change the size of the claims; set it to %q, and edit a claim to enlarge its volume" $size $installed) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* The settings that `config` and `extraEnv` must not give, each with the remedy. */}}
{{- define "moldau.reservedSettings" -}}
node.id: &index the index of a pod is its id
broker.id: *index
process.roles: every pod is a broker and a controller
controller.quorum.voters: &founders the founders follow from replicas
controller.quorum.bootstrap.servers: *founders
controller.quorum.founding: use allowFounding
operations.version.enable: resizing needs it
listeners: &listeners use the values tls, sasl and external
advertised.listeners: *listeners
listener.security.protocol.map: *listeners
controller.listener.names: *listeners
inter.broker.listener.name: *listeners
security.inter.broker.protocol: *listeners
peer.listener: *listeners
advertised.peer.listener: *listeners
http.listener: *listeners
schema.registry.listener: use the value schemaRegistry.enabled
log.dirs: &volume use the value persistence
log.dir: *volume
metadata.log.dir: *volume
controlled.shutdown.safe.wait.ms: use the value safeStopSeconds
shutdown.on.sighup: Kubernetes stops a pod with SIGTERM
ssl.keystore.location: &tls use the value tls.existingSecret
ssl.keystore.key.location: *tls
ssl.truststore.location: *tls
ssl.client.auth: &clientAuth use the value tls.clientAuth
listener.name.client.ssl.client.auth: *clientAuth
listener.name.external.ssl.client.auth: *clientAuth
sasl.enabled.mechanisms: use the value sasl.mechanisms
add.scram: use the value sasl.existingSecret
remote.log.storage.url: use the value tieredStorage.url
remote.log.storage.s3.region: use the value tieredStorage.region
remote.log.storage.s3.endpoint: use the value tieredStorage.endpoint
remote.log.storage.s3.credentials: use the value tieredStorage.existingSecret, or give both keys in extraEnv
remote.log.storage.s3.ssl.truststore.location: use the value tieredStorage.truststore
remote.log.storage.s3.proxy.url: use the value tieredStorage.proxy.url
remote.log.storage.s3.server.side.encryption: use the value tieredStorage.encryption.type
remote.log.storage.s3.kms.key.id: use the value tieredStorage.encryption.kmsKeyId
{{- end -}}

{{- define "moldau.checkSettings" -}}
{{- $given := include "moldau.givenSettings" . | fromJson -}}
{{- range $name, $remedy := include "moldau.reservedSettings" . | fromYaml -}}
  {{- with get $given (include "moldau.comparable" $name) -}}
    {{- fail (printf "%s is controlled by the chart: %s" .origin $remedy) -}}
  {{- end -}}
{{- end -}}
{{- if and .Values.sasl.enabled ($given.superusers).prefix -}}
  {{- fail (printf "%s is controlled by the chart: use config.super.users, which keeps the first user" $given.superusers.origin) -}}
{{- end -}}
{{- $ofConfig := include "moldau.conflicts" (dict "Values" .Values "settings" (include "moldau.configSettings" . | fromJson)) | fromJson -}}
{{- range $comparable, $message := include "moldau.conflicts" (dict "Values" .Values "settings" $given) | fromJson -}}
  {{- if or (hasKey $ofConfig $comparable) (eq $comparable "offsetstopicreplicationfactor") }}{{ fail $message }}{{ end -}}
{{- end -}}
{{- end -}}

{{/*
The conflicts between .settings and the other .Values as JSON: a message by comparable name. One that only `extraEnv` causes
is a warning, because a release may be running with it. The exception is the offsets topic, which every consumer group needs.
*/}}
{{- define "moldau.conflicts" -}}
{{- $conflicts := dict -}}
{{- $given := .settings -}}
{{- $replicas := int .Values.replicas -}}
{{- range $comparable, $setting := $given -}}
  {{- if and (regexMatch `^(default|offsetstopic|transactionstatelog|balancermin)replicationfactor$` $comparable) (gt (atoi (trim $setting.text)) $replicas) -}}
    {{- $_ := set $conflicts $comparable (printf "%s is %s, but replicas is %d, and each replica of a partition needs a pod of its own; raise replicas or lower the setting" $setting.origin (trim $setting.text) $replicas) -}}
  {{- end -}}
{{- end -}}
{{- $factor := min 3 $replicas -}}
{{- with $given.defaultreplicationfactor }}{{ $factor = ternary $replicas (atoi (trim .text)) (not (empty .deferred)) }}{{ end -}}
{{- with $given.mininsyncreplicas -}}
  {{- if gt (atoi (trim .text)) (max 2 $factor) -}}
    {{- $_ := set $conflicts "mininsyncreplicas" (printf "%s is %s, but a partition has only %d replicas by default; lower it, or raise default.replication.factor and replicas" .origin (trim .text) $factor) -}}
  {{- end -}}
{{- end -}}
{{- $monitor := .Values.serviceMonitor -}}
{{- if and $monitor.enabled (not (contains "/metrics" (dig "httpopenpages" "text" "" $given))) (not ($given.httpopenpages).deferred) -}}
  {{- $needsAcl := and ($given.authorizerclassname).text (ne (dig "alloweveryoneifnoaclfound" "text" "" $given | lower) "true") -}}
  {{- if and .Values.sasl.enabled (not $monitor.existingSecret) -}}
    {{- $_ := set $conflicts "httpopenpages" "with SASL, Prometheus must authenticate: set serviceMonitor.existingSecret to a Secret with username and password, or set config.http.open.pages=/metrics" -}}
  {{- else if and (not .Values.sasl.enabled) (or (eq .Values.tls.clientAuth "required") $needsAcl) -}}
    {{- $_ := set $conflicts "httpopenpages" "Prometheus cannot authenticate without SASL; set config.http.open.pages=/metrics" -}}
  {{- end -}}
{{- end -}}
{{- toJson $conflicts -}}
{{- end -}}

{{/* Whether the .text of the setting .comparable is a secret. A JAAS text and a URL are secrets only if they hold credentials. */}}
{{- define "moldau.isSecret" -}}
{{- $isSecret := regexMatch `(password|secret|secretaccesskey|consoletoken|sslkeystorekey)$` .comparable -}}
{{- $hasLogin := and (hasSuffix "sasljaasconfig" .comparable) (regexMatch `(?i)(password|secret|user_\S+)\s*=` .text) -}}
{{- if and .text (or $isSecret $hasLogin (regexMatch `://[^/]*@` .text)) }}true{{ end -}}
{{- end -}}

{{- define "moldau.checkSecretSettings" -}}
{{- range $comparable, $setting := include "moldau.configSettings" . | fromJson -}}
  {{- if include "moldau.isSecret" (dict "comparable" $comparable "text" $setting.text) -}}
    {{- $variable := $setting.name | upper | replace "_" "__" | replace "-" "___" | replace "." "_" -}}
    {{- fail (printf "config.%s contains a secret, which the chart would write into a ConfigMap; give it in extraEnv as MOLDAU_%s, with valueFrom.secretKeyRef" $setting.name $variable) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "moldau.checkSecurity" -}}
{{- range $key, $contents := dict "tls" "tls.crt, tls.key and ca.crt" "sasl" "username and password" -}}
  {{- $values := get $.Values $key -}}
  {{- if and $values.enabled (not $values.existingSecret) -}}
    {{- fail (printf "%s.enabled needs %s.existingSecret, the name of a Secret with %s" $key $key $contents) -}}
  {{- else if and $values.existingSecret (not $values.enabled) -}}
    {{- fail (printf "%s.existingSecret has no effect while %s.enabled is false; enable it, or remove the name" $key $key) -}}
  {{- end -}}
{{- end -}}
{{- if and (ne .Values.tls.clientAuth "none") (not .Values.tls.enabled) -}}
  {{- fail "tls.clientAuth needs tls.enabled, because client certificates are part of TLS" -}}
{{- end -}}
{{- if not (without .Values.sasl.mechanisms "OAUTHBEARER") -}}
  {{- fail "sasl.mechanisms needs a SCRAM mechanism or PLAIN, because the first user has a password" -}}
{{- end -}}
{{- if and .Values.serviceMonitor.existingSecret (not .Values.sasl.enabled) -}}
  {{- fail "serviceMonitor.existingSecret needs sasl.enabled, because only then do the nodes check passwords" -}}
{{- end -}}
{{- end -}}

{{- define "moldau.checkExternal" -}}
{{- $external := .Values.external -}}
{{- $host := $external.host | default "" -}}
{{- if $external.enabled -}}
  {{- if not $host -}}
    {{- fail "external.enabled needs external.host, the host at which clients reach a pod, such as kafka-{id}.example.com or, with NodePort, {hostIP}" -}}
  {{- else if not (regexMatch `^(\{hostIP\}|([\w.-]|\{id\})+)$` $host) -}}
    {{- fail (printf "external.host is %q; write a host name without a port, in which {id} may occur, or write {hostIP}" $host) -}}
  {{- else if and (ne $external.type "NodePort") (eq $host "{hostIP}") -}}
    {{- fail "external.host={hostIP} needs external.type=NodePort, because only then does a Kubernetes node forward the port" -}}
  {{- else if and (ne $external.type "NodePort") (gt (int .Values.replicas) 1) (not (contains "{id}" $host)) -}}
    {{- fail "external.host needs {id}, because clients must reach each pod at an address of its own" -}}
  {{- else if and (eq $external.type "NodePort") (or (eq (int $external.port) 9095) (gt (add $external.port .Values.replicas) 65536)) -}}
    {{- fail "external.type=NodePort needs external.port, the first of one free node port for each pod, usually between 30000 and 32767" -}}
  {{- else if and $external.loadBalancerSourceRanges (ne $external.type "LoadBalancer") -}}
    {{- fail "external.loadBalancerSourceRanges restricts only external.type=LoadBalancer; remove it" -}}
  {{- end -}}
{{- else if $host -}}
  {{- fail "external.host has no effect while external.enabled is false; enable it, or remove the host" -}}
{{- end -}}
{{- end -}}
