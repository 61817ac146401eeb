{{/* The forms of text values, by path. They are not in the schema, whose only message would be the pattern. */}}
{{- define "moldau.forms" -}}
image.repository: { pattern: '^\S+$', write: "a name such as registry.example.com/moldau" }
image.tag: { pattern: '^\w[\w.-]*(@sha256:[0-9a-f]{64})?$', write: "a tag such as 0.3.0, which @sha256:DIGEST may follow" }
persistence.size: { pattern: '^[0-9]+(\.[0-9]+)?[MGTP]i?$', write: "a size such as 100Gi" }
persistence.storageClass: { pattern: '^(-|[a-z0-9]([a-z0-9.-]*[a-z0-9])?)?$', write: "the name of a StorageClass, in lower-case letters, digits, dots and dashes" }
tls.existingSecret: &name { pattern: '^([a-z0-9]([a-z0-9.-]*[a-z0-9])?)?$', write: "the name of an object in the release's namespace, in lower-case letters, digits, dots and dashes" }
sasl.existingSecret: *name
serviceMonitor.existingSecret: *name
serviceAccountName: *name
priorityClassName: { pattern: '^([a-z0-9]([a-z0-9.-]*[a-z0-9])?)?$', write: "the name of a PriorityClass, in lower-case letters, digits, dots and dashes" }
tieredStorage.existingSecret: *name
tieredStorage.url: { pattern: '^(s3://[\w.-]+(/[^\s?#]*)?|file:///.+)?$', write: "s3://BUCKET/PREFIX or file:///PATH" }
tieredStorage.endpoint: { pattern: '^(https?://[^\s@?#]+)?$', write: "a URL without credentials, such as https://s3.example.com:9000", isUrl: true }
tieredStorage.region: { pattern: '^[\w-]+$', write: "the name of a region, such as eu-central-1" }
tieredStorage.truststore.existingSecret: *name
tieredStorage.truststore.existingConfigMap: *name
tieredStorage.truststore.key: { pattern: '^[\w.-]+$', write: "a key of the Secret or the ConfigMap, such as ca.crt" }
tieredStorage.proxy.url: { pattern: '^(none|environment|https?://(\[[\w:.]+\]|[^\s/@?#:]+)(:\d{1,5})?/?)?$', write: "environment or a URL such as http://proxy.example.com:3128, and put credentials in tieredStorage.proxy.existingSecret", isUrl: true }
tieredStorage.proxy.existingSecret: *name
serviceMonitor.interval: &duration { pattern: '^[1-9][0-9]*[smh]$', write: "a whole number with one unit, such as 30s, 90m or 2h" }
decommissionTimeout: *duration
rackLabel: { pattern: '^[\w./-]*$', write: "the key of a label, such as topology.kubernetes.io/zone" }
clusterDomain: { pattern: '^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$', write: "a domain in lower case without a dot at either end, such as cluster.local" }
{{- range list "requests" "limits" }}
resources.{{ . }}.cpu: { pattern: '^\+?(\d+\.?\d*|\.\d+)([numk]|[eE][+-]?\d+)?$', write: "a number of cores such as 2 or 500m" }
resources.{{ . }}.memory: { pattern: '^\+?((\d+\.?\d*|\.\d+)([kMGTPE]|[KMGTPE]i|[eE][+-]?\d+)?|\d{10,}m)$', write: "a size such as 2Gi" }
{{- end }}
{{- end -}}

{{- define "moldau.checkForms" -}}
{{- range $path, $form := include "moldau.forms" . | fromYaml -}}
  {{- $value := $.Values -}}
  {{- range splitList "." $path -}}
    {{- if kindIs "map" $value }}{{ $value = index $value . -}}
    {{- else if not (kindIs "invalid" $value) -}}
      {{- fail (printf "%s is not a map; write its values by name, such as %s" (trimSuffix (print "." .) $path) $path) -}}
    {{- end -}}
  {{- end -}}
  {{- if not (kindIs "invalid" $value) -}}
    {{- include "moldau.checkForm" (dict "path" $path "text" (include "moldau.text" $value) "form" $form) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* Fails unless .text has the .form, and names the intended text where that is evident. */}}
{{- define "moldau.checkForm" -}}
{{- if not (regexMatch .form.pattern .text) -}}
  {{- $write := .form.write -}}
  {{- $size := `(?i)^(\d*\.?\d+) *([MGTP])i?B?$` -}}
  {{- if and (hasPrefix "a size" $write) (regexMatch $size .text) -}}
    {{- $write = print (regexReplaceAll $size .text "${1}${2}" | upper) "i" -}}
  {{- else if and .form.isUrl (regexMatch `^[\w.-]+(:\d+)?/?$` .text) (not (has (lower .text) (list "none" "environment"))) -}}
    {{- $write = printf "http://%s, or https://%s if it uses TLS" .text .text -}}
  {{- end -}}
  {{- $mayBeSecret := regexMatch `:.*@|\?` .text -}}
  {{- fail (printf "%s %s; write %s" .path (ternary "is not valid" (printf "is %q, which is not valid" .text) $mayBeSecret) $write) -}}
{{- end -}}
{{- end -}}
