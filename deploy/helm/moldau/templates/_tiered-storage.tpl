{{/* `helm upgrade --reuse-values` keeps the defaults of the former chart, so each map below tieredStorage may be missing. */}}

{{/* The S3 keys that `config` and `extraEnv` give, as JSON: their `origins`, and whether a pod has one for sure. */}}
{{- define "moldau.givenS3Keys" -}}
{{- $keys := dict "origins" list -}}
{{- range pick (include "moldau.givenSettings" . | fromJson) "remotelogstorages3accesskeyid" "remotelogstorages3secretaccesskey" -}}
  {{- if or (trim .text) .deferred -}}
    {{- $keys = dict "origins" (append $keys.origins .origin) "areRequired" (or $keys.areRequired (not .optional)) -}}
  {{- end -}}
{{- end -}}
{{- toJson $keys -}}
{{- end -}}

{{/* The source of the volume with the store's CAs, or nothing. */}}
{{- define "moldau.storeTruststore" -}}
{{- with (.Values.tieredStorage).truststore -}}
  {{- $items := list (dict "key" (.key | default "ca.crt") "path" "truststore") -}}
  {{- if .existingSecret -}}
    {{- toYaml (dict "secret" (dict "secretName" .existingSecret "items" $items)) -}}
  {{- else if .existingConfigMap -}}
    {{- toYaml (dict "configMap" (dict "name" .existingConfigMap "items" $items)) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "moldau.storeSettings" -}}
{{- with .Values.tieredStorage }}{{ if .url }}
remote.log.storage.url: {{ quote .url }}
{{- if hasPrefix "s3:" .url }}
remote.log.storage.s3.region: {{ default "us-east-1" .region | quote }}
remote.log.storage.s3.credentials: {{ if or .existingSecret (include "moldau.givenS3Keys" $ | fromJson).areRequired }}static{{ else }}aws{{ end }}
{{- with .endpoint }}
remote.log.storage.s3.endpoint: {{ quote . }}
{{- end }}
{{- if include "moldau.storeTruststore" $ }}
remote.log.storage.s3.ssl.truststore.location: /etc/moldau/store/truststore
{{- end }}
{{- with (.proxy).url }}
remote.log.storage.s3.proxy.url: {{ quote . }}
{{- end }}
{{- with (.encryption).type }}
remote.log.storage.s3.server.side.encryption: {{ quote . }}
{{- end }}
{{- with (.encryption).kmsKeyId }}
remote.log.storage.s3.kms.key.id: {{ quote . }}
{{- end }}
{{- end }}
{{- end }}{{ end }}
{{- end -}}

{{- define "moldau.storeEnv" -}}
{{- with (.Values.tieredStorage).existingSecret }}
- name: MOLDAU_REMOTE_LOG_STORAGE_S3_ACCESS_KEY_ID
  valueFrom: { secretKeyRef: { name: {{ quote . }}, key: access-key-id } }
- name: MOLDAU_REMOTE_LOG_STORAGE_S3_SECRET_ACCESS_KEY
  valueFrom: { secretKeyRef: { name: {{ quote . }}, key: secret-access-key } }
{{- end }}
{{- with ((.Values.tieredStorage).proxy).existingSecret }}
- name: MOLDAU_REMOTE_LOG_STORAGE_S3_PROXY_USERNAME
  valueFrom: { secretKeyRef: { name: {{ quote . }}, key: username } }
- name: MOLDAU_REMOTE_LOG_STORAGE_S3_PROXY_PASSWORD
  valueFrom: { secretKeyRef: { name: {{ quote . }}, key: password } }
{{- end }}
{{- end -}}

{{- define "moldau.checkTieredStorage" -}}
{{- $store := default dict .Values.tieredStorage -}}
{{- $proxy := default dict $store.proxy -}}
{{- $hasProxy := ne (default "none" $proxy.url) "none" -}}
{{- $encryption := default dict $store.encryption -}}
{{- $truststore := include "moldau.storeTruststore" . -}}
{{- $keys := include "moldau.givenS3Keys" . | fromJson -}}
{{- if not (hasPrefix "s3:" (default "" $store.url)) -}}
  {{- range $what, $isGiven := dict "an endpoint" $store.endpoint "a Secret" $store.existingSecret "a truststore" $truststore "a proxy" $hasProxy "encryption" (or $encryption.type $encryption.kmsKeyId) -}}
    {{- if $isGiven }}{{ fail (printf "tieredStorage has %s, but no bucket; set tieredStorage.url to s3://BUCKET/PREFIX" $what) }}{{ end -}}
  {{- end -}}
{{- else if and $keys.areRequired (eq (len $keys.origins) 1) (not $store.existingSecret) -}}
  {{- fail (printf "%s is only one of the two S3 keys; give MOLDAU_REMOTE_LOG_STORAGE_S3_ACCESS_KEY_ID and MOLDAU_REMOTE_LOG_STORAGE_S3_SECRET_ACCESS_KEY in extraEnv, or use tieredStorage.existingSecret" (first $keys.origins)) -}}
{{- end -}}
{{- if and ($store.truststore).existingSecret ($store.truststore).existingConfigMap -}}
  {{- fail "tieredStorage.truststore names both a Secret and a ConfigMap; put all CAs in one of them, and remove the other" -}}
{{- else if and $proxy.existingSecret (not $hasProxy) -}}
  {{- fail "tieredStorage.proxy.existingSecret has no effect without a proxy; set tieredStorage.proxy.url, or remove the name" -}}
{{- else if and $encryption.kmsKeyId (eq (default "" $encryption.type) "AES256") -}}
  {{- fail "tieredStorage.encryption.type=AES256 uses no KMS key; set the type to aws:kms, or remove kmsKeyId" -}}
{{- end -}}
{{- end -}}
