{{/* One line for each value that does not apply. The StatefulSet has them as comments, because `helm template` prints no notes. */}}
{{- define "moldau.warnings" -}}
{{- $global := include "moldau.globalStorageClass" . -}}
{{- $class := (include "moldau.storageClass" . | fromJson).name -}}
{{- if and $global (ne $global $class) }}
WARNING: The global storage class {{ quote $global }} does not apply, because {{ if .Values.persistence.storageClass }}persistence.storageClass takes precedence{{ else }}an upgrade cannot change the class of the claims{{ end }}.
{{- end }}
{{- with (.Values.global).imageRegistry }}
{{- if not (hasPrefix (print (trimSuffix "/" (toString .)) "/") (include "moldau.imageRepository" $)) }}
WARNING: global.imageRegistry does not apply, because image.repository names a registry.
{{- end }}
{{- end }}
{{- end -}}
