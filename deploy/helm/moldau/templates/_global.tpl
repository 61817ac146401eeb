{{/* The values that a parent chart gives to all its charts as `global`. The chart's own values take precedence. */}}

{{- define "moldau.imageRepository" -}}
{{- $repository := .Values.image.repository -}}
{{- $registry := (.Values.global).imageRegistry | default "" | toString | trimSuffix "/" -}}
{{- if and $registry (not (regexMatch `^(localhost|[^/]*[.:][^/]*)/` $repository)) -}}
  {{- $form := dict "pattern" `^[\w.-]+(:\d+)?(/[\w.-]+)*$` "write" "a host without a scheme, such as registry.example.com" -}}
  {{- include "moldau.checkForm" (dict "path" "global.imageRegistry" "text" $registry "form" $form) -}}
  {{- $repository = print $registry "/" $repository -}}
{{- end -}}
{{- $repository -}}
{{- end -}}

{{/* An item of either list is a name, or a map with a name. */}}
{{- define "moldau.imagePullSecrets" -}}
{{- $secrets := list -}}
{{- $form := get (include "moldau.forms" . | fromYaml) "tls.existingSecret" -}}
{{- range $path, $items := dict "imagePullSecrets" .Values.imagePullSecrets "global.imagePullSecrets" (.Values.global).imagePullSecrets -}}
  {{- range ternary $items (compact (list $items)) (kindIs "slice" $items) -}}
    {{- $name := . }}{{ if kindIs "map" . }}{{ $name = .name }}{{ end -}}
    {{- include "moldau.checkForm" (dict "path" (print "a name in " $path) "text" (toString $name) "form" $form) -}}
    {{- $secrets = append $secrets (dict "name" (toString $name)) -}}
  {{- end -}}
{{- end -}}
{{- with uniq $secrets }}{{ toYaml (dict "imagePullSecrets" .) }}{{ end -}}
{{- end -}}

{{- define "moldau.globalStorageClass" -}}
{{- if not .Values.persistence.ignoreGlobalStorageClass -}}
  {{- (.Values.global).storageClass | default (.Values.global).defaultStorageClass | default "" -}}
{{- end -}}
{{- end -}}

{{/*
The class of the claims as JSON. Its `name` is empty for the default class, and a dash for none. Claim templates cannot
change, so an installed StatefulSet keeps its class in spite of a global one. `lookup` finds nothing under `helm template`
and Argo CD. The class `isUnchecked` then, and the Job compares it with that of the installed revision.
*/}}
{{- define "moldau.storageClass" -}}
{{- $class := dict "name" (.Values.persistence.storageClass | default "") -}}
{{- $global := include "moldau.globalStorageClass" . -}}
{{- if and $global (not $class.name) -}}
  {{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "moldau.name" .) -}}
    {{- $claim := (first .spec.volumeClaimTemplates).spec -}}
    {{- if hasKey $claim "storageClassName" }}{{ $class = dict "name" ($claim.storageClassName | default "-") }}{{ end -}}
  {{- else -}}
    {{- $form := get (include "moldau.forms" . | fromYaml) "persistence.storageClass" -}}
    {{- include "moldau.checkForm" (dict "path" "the global storage class" "text" $global "form" $form) -}}
    {{- $class = dict "name" $global "isUnchecked" true -}}
  {{- end -}}
{{- end -}}
{{- toJson $class -}}
{{- end -}}
