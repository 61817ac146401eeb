{{/* A node ignores the case and the separators in the name of a setting. */}}
{{- define "moldau.comparable" -}}
{{- regexReplaceAll "[._-]" (lower .) "" -}}
{{- end -}}

{{/* The text of a setting's .value, which the user gave at .origin. */}}
{{- define "moldau.settingText" -}}
{{- $takesOff := has .comparable (list "balancermode" "consoleaccess" "loglevel" "auditlog") -}}
{{- $parts := list -}}
{{- range ternary .value (list .value) (kindIs "slice" .value) -}}
  {{- if or (kindIs "map" .) (kindIs "slice" .) (kindIs "invalid" .) -}}
    {{- fail (printf "%s has an item that is neither text nor a number; put it in quotes" $.origin) -}}
  {{- else if and (kindIs "float64" .) (or (gt . 9007199254740991.0) (lt . -9007199254740991.0)) -}}
    {{- fail (printf "%s is a number that Helm cannot read exactly; put it in quotes" $.origin) -}}
  {{- else if and $takesOff (kindIs "bool" .) -}}
    {{- /* YAML reads `off` as false. */ -}}
    {{- if . }}{{ fail (printf "%s is on, yes or true, but takes a keyword; choose one from docs/reference/configuration.md" $.origin) }}{{ end -}}
    {{- $parts = append $parts "off" -}}
  {{- else -}}
    {{- $parts = append $parts (include "moldau.text" .) -}}
  {{- end -}}
{{- end -}}
{{- join (ternary ";" "," (has .comparable (list "superusers" "peerprincipals"))) $parts -}}
{{- end -}}

{{/* Adds the settings in .map to .into, by comparable name. `--set config.log.level=debug` arrives as nested maps. */}}
{{- define "moldau.flatten" -}}
{{- range $key, $value := .map -}}
  {{- $name := print $.prefix $key -}}
  {{- if kindIs "map" $value -}}
    {{- include "moldau.flatten" (dict "map" $value "prefix" (print $name ".") "into" $.into) -}}
  {{- else if not (kindIs "invalid" $value) -}}
    {{- if not (regexMatch `^\w[\w.-]*$` $name) -}}
      {{- fail (printf "config has the key %q, which is not the name of a setting; write each setting as `name: value`" $name) -}}
    {{- end -}}
    {{- $comparable := include "moldau.comparable" $name -}}
    {{- $origin := print "config." $name -}}
    {{- $text := include "moldau.settingText" (dict "comparable" $comparable "origin" $origin "value" $value) -}}
    {{- with get $.into $comparable -}}
      {{- if ne .text $text -}}
        {{- fail (printf "config gives %s twice with different values; spell it in one way, which for --set is 'config.%s'" $name (replace "." `\.` $name)) -}}
      {{- end -}}
    {{- end -}}
    {{- $_ := set $.into $comparable (dict "name" $name "origin" $origin "text" $text) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* The settings in `config` as JSON: the name, the origin and the text of each, by comparable name. */}}
{{- define "moldau.configSettings" -}}
{{- $settings := dict -}}
{{- include "moldau.flatten" (dict "map" .Values.config "prefix" "" "into" $settings) -}}
{{- toJson $settings -}}
{{- end -}}

{{/* The setting in an item of `extraEnv` as JSON, which is empty for other variables. Only the pod knows a text that is `deferred`. */}}
{{- define "moldau.variableSetting" -}}
{{- $setting := dict -}}
{{- with $prefix := regexFind `^(MOLDAU|KAFKA_CFG|KAFKA)_` .name -}}
  {{- if not (regexMatch `^[\w.-]+$` $.name) -}}
    {{- fail (printf "extraEnv has a name that begins with %s, but is not the name of a setting; write each variable as `{ name: NAME, value: VALUE }`" (regexFind `^[\w.-]+` $.name)) -}}
  {{- end -}}
  {{- $comparable := include "moldau.comparable" (trimPrefix $prefix $.name) -}}
  {{- $origin := print "extraEnv: " $.name -}}
  {{- $value := ternary "" $.value (kindIs "invalid" $.value) -}}
  {{- $text := include "moldau.settingText" (dict "comparable" $comparable "origin" $origin "value" $value) -}}
  {{- $deferred := or (not (empty $.valueFrom)) (contains "$(" $text) -}}
  {{- $optional := or (($.valueFrom).secretKeyRef).optional (($.valueFrom).configMapKeyRef).optional -}}
  {{- $setting = dict "prefix" $prefix "comparable" $comparable "origin" $origin "text" $text "deferred" $deferred "optional" $optional -}}
{{- end -}}
{{- toJson $setting -}}
{{- end -}}

{{/* The settings of `config` and `extraEnv` together, with the precedence that a node gives them. */}}
{{- define "moldau.givenSettings" -}}
{{- $settings := include "moldau.configSettings" . | fromJson -}}
{{- range $prefix := list "KAFKA_" "KAFKA_CFG_" "MOLDAU_" -}}
  {{- range $variable := $.Values.extraEnv -}}
    {{- $setting := include "moldau.variableSetting" $variable | fromJson -}}
    {{- if eq (get $setting "prefix") $prefix -}}
      {{- $_ := set $settings $setting.comparable $setting -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- toJson $settings -}}
{{- end -}}
