{{/* The values that a parent chart gives to all its charts as `global`. The chart's own values take precedence. */}}

{{/*
The usable values as JSON. Other charts may understand forms that this one does not, so it skips those, and lists their paths
as `skipped`. The pull secrets include the chart's own. An item of either list is a name, or a map with a name.
*/}}
{{- define "moldau.globalValues" -}}
{{- $global := .Values.global | default dict -}}
{{- $forms := include "moldau.forms" . | fromYaml -}}
{{- $usable := dict -}}
{{- $skipped := list -}}
{{- $patterns := dict "imageRegistry" `^[\w.-]+(:\d+)?(/[\w.-]+)*/?$` -}}
{{- if not .Values.persistence.ignoreGlobalStorageClass -}}
  {{- range list "storageClass" "defaultStorageClass" }}{{ $_ := set $patterns . (get $forms "persistence.storageClass").pattern }}{{ end -}}
{{- end -}}
{{- range $name, $pattern := $patterns -}}
  {{- with get $global $name -}}
    {{- if and (kindIs "string" .) (regexMatch $pattern .) }}{{ $_ := set $usable $name (trimSuffix "/" .) -}}
    {{- else }}{{ $skipped = append $skipped (print "global." $name) }}{{ end -}}
  {{- end -}}
{{- end -}}
{{- $secrets := list -}}
{{- range $path, $items := dict "imagePullSecrets" .Values.imagePullSecrets "global.imagePullSecrets" $global.imagePullSecrets -}}
  {{- range $index, $item := ternary $items (list $items) (kindIs "slice" $items) -}}
    {{- $name := $item }}{{ if and (kindIs "map" $item) (hasKey $item "name") }}{{ $name = $item.name }}{{ end -}}
    {{- with $name -}}
      {{- if and (not (kindIs "bool" .)) (regexMatch (get $forms "tls.existingSecret").pattern (include "moldau.text" .)) -}}
        {{- $secrets = append $secrets (dict "name" (include "moldau.text" .)) -}}
      {{- else }}{{ $skipped = append $skipped (printf "%s[%d]" $path $index) }}{{ end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- $class := $usable.storageClass | default $usable.defaultStorageClass | default "" -}}
{{- toJson (dict "imageRegistry" $usable.imageRegistry "imagePullSecrets" (uniq $secrets) "storageClass" $class "skipped" $skipped) -}}
{{- end -}}

{{- define "moldau.imageRepository" -}}
{{- $registry := (include "moldau.globalValues" . | fromJson).imageRegistry -}}
{{- if and $registry (not (regexMatch `^(localhost|[^/]*[.:][^/]*)/` .Values.image.repository)) }}{{ $registry }}/{{ end -}}
{{- .Values.image.repository -}}
{{- end -}}

{{/*
The class of the claims as JSON. Its `name` is empty for the default class, and a dash for none. Claim templates cannot
change, so an installed StatefulSet keeps its class. `lookup` finds nothing under `helm template` and Argo CD. The class
`isUnchecked` then, and the Job compares it with that of the installed revision.
*/}}
{{- define "moldau.storageClass" -}}
{{- $own := .Values.persistence.storageClass -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "moldau.name" .) -}}
  {{- $claim := (first .spec.volumeClaimTemplates).spec -}}
  {{- $installed := ternary ($claim.storageClassName | default "-") "" (hasKey $claim "storageClassName") -}}
  {{- if and $own (ne $own $installed) -}}
    {{- fail (printf "persistence.storageClass is %q, but Kubernetes cannot change the class of the claims; set it to %q" $own $installed) -}}
  {{- end -}}
  {{- toJson (dict "name" $installed) -}}
{{- else -}}
  {{- toJson (dict "name" ($own | default (include "moldau.globalValues" . | fromJson).storageClass) "isUnchecked" true) -}}
{{- end -}}
{{- end -}}
