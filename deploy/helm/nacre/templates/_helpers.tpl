{{- /*
helm upgrade --reuse-values omits the values that the earlier chart lacked. So the templates must
work without them, and have the defaults that are not empty.
*/}}

{{- define "nacre.selectorLabels" -}}
app.kubernetes.io/name: nacre
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- /* Takes a list of maps. A key of a later one replaces the whole value, also with false or 0. */}}
{{- define "nacre.overlay" -}}
{{- $result := dict }}
{{- range . }}
{{- range $key, $value := . }}
{{- $_ := set $result $key $value }}
{{- end }}
{{- end }}
{{- toYaml $result }}
{{- end }}

{{- /* Takes `root`, and the object's own `labels` and `annotations`, if it has any. */}}
{{- define "nacre.metadata" -}}
{{- $selector := include "nacre.selectorLabels" .root | fromYaml -}}
labels:
  {{- include "nacre.overlay" (list .root.Values.commonLabels .labels $selector) | nindent 2 }}
{{- if or .root.Values.commonAnnotations .annotations }}
annotations:
  {{- include "nacre.overlay" (list .root.Values.commonAnnotations .annotations) | nindent 2 }}
{{- end }}
{{- end }}

{{- define "nacre.defaultPodSecurityContext" -}}
runAsNonRoot: true
{{- if not .Values.openShift }}
runAsUser: 1000
runAsGroup: 1000
fsGroup: 1000
{{- end }}
fsGroupChangePolicy: OnRootMismatch
seccompProfile:
  type: RuntimeDefault
{{- end }}

{{- define "nacre.defaultSecurityContext" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
{{- end }}

{{- define "nacre.defaultSpread" -}}
maxSkew: 1
topologyKey: kubernetes.io/hostname
whenUnsatisfiable: ScheduleAnyway
labelSelector:
  matchLabels:
    {{- include "nacre.selectorLabels" . | nindent 4 }}
{{- end }}

{{- define "nacre.liveness" -}}
httpGet:
  path: /nacos/v1/console/health/liveness
  port: http
  scheme: {{ if (.Values.tls | default dict).secret }}HTTPS{{ else }}HTTP{{ end }}
timeoutSeconds: 5
{{- end }}

{{- define "nacre.defaultStartupProbe" -}}
{{ include "nacre.liveness" . }}
periodSeconds: 2
failureThreshold: 300
{{- end }}

{{- define "nacre.dnsPorts" -}}
- name: dns
  port: 53
  targetPort: 5353
  protocol: UDP
- name: dns-tcp
  port: 53
  targetPort: 5353
{{- end }}

{{- /* Values files and --reuse-values turn a tag of digits into a float, which is printed with an exponent if it is long. */}}
{{- define "nacre.imageTag" -}}
{{- $tag := .Values.image.tag | default .Chart.AppVersion }}
{{- if not (and (kindIs "float64" $tag) (contains "e+" (toString $tag))) }}
{{- $tag }}
{{- else if and (eq $tag (floor $tag)) (lt $tag 1e15) }}
{{- int64 $tag }}
{{- else }}
{{- fail (printf "image.tag was read as the number %v. Quote it, or use --set-string" $tag) }}
{{- end }}
{{- end }}
