{{- /* The rules are a copy of deploy/prometheus/nacre-alerts.yml, because Git for Windows checks out links as text. */}}
{{- $rule := .Values.prometheusRule | default dict }}
{{- if $rule.enabled }}
{{- if not (.Values.serviceMonitor | default dict).enabled }}
{{- fail "prometheusRule.enabled needs serviceMonitor.enabled, because the alerts select its targets" }}
{{- end }}
{{- /* Each series is limited to this release. Otherwise, the rules of two releases would both fire, or hide a loss. */}}
{{- $scoped := printf "${1}{namespace=%q,service=\"%s-headless\"}" .Release.Namespace .Release.Name }}
{{- $alerts := .Files.Get "files/nacre-alerts.yml" | fromYaml }}
{{- range $group := $alerts.groups }}
{{- /* The Operator's default is longer, which delays the alerts. */}}
{{- $_ := set $group "interval" "10s" }}
{{- range $group.rules }}
{{- $_ := set . "expr" (regexReplaceAll `\b(up|nacre_\w+)\b` .expr $scoped | replace "}{" ",") }}
{{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  {{- include "nacre.metadata" (dict "root" . "labels" $rule.labels) | nindent 2 }}
spec:
  {{- toYaml $alerts | nindent 2 }}
{{- end }}
