{{- $monitor := .Values.serviceMonitor | default dict }}
{{- if $monitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ .Release.Name }}
  {{- include "nacre.metadata" (dict "root" . "labels" $monitor.labels) | nindent 2 }}
spec:
  # The alerts and the dashboard need the job name nacre, and this interval.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "nacre.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: headless
  endpoints:
    - port: http
      path: /nacos/actuator/prometheus
      interval: 10s
      {{- if (.Values.tls | default dict).secret }}
      scheme: https
      {{- end }}
      {{- with $monitor.tlsConfig }}
      tlsConfig:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
