# Gives each pod a name in DNS, by which the nodes find each other.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-headless
  {{- include "nacre.metadata" (dict "root" . "labels" (dict "app.kubernetes.io/component" "headless")) | nindent 2 }}
spec:
  clusterIP: None
  # A node is ready only after it has reached the others, so they need its name before that.
  publishNotReadyAddresses: true
  selector:
    {{- include "nacre.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      port: 8848
    - name: grpc
      port: 9848
    - name: cluster
      port: 9849
---
# For clients.
{{- $discovery := .Values.discovery | default dict }}
{{- $service := .Values.service | default dict }}
{{- $type := $service.type | default "" }}
{{- $nodePort := $service.nodePort | default 30848 | int }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  {{- include "nacre.metadata" (dict "root" . "annotations" $service.annotations) | nindent 2 }}
spec:
  {{- with $type }}
  type: {{ . }}
  {{- end }}
  {{- with $service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  selector:
    {{- include "nacre.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      port: 8848
      {{- if eq $type "NodePort" }}
      nodePort: {{ $nodePort }}
      {{- end }}
    - name: grpc
      port: 9848
      {{- if eq $type "NodePort" }}
      nodePort: {{ add $nodePort 1000 }}
      {{- end }}
    {{- if $discovery.dns }}
    {{- include "nacre.dnsPorts" . | nindent 4 }}
    {{- end }}
    {{- if $discovery.xds }}
    - name: grpc-xds
      port: 18848
    {{- end }}
{{- if $discovery.dns }}
---
# Helm 3 merges ports by their number, so an upgrade adds only one of these to the service above.
# A new object is created with both.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-dns
  {{- include "nacre.metadata" (dict "root" .) | nindent 2 }}
spec:
  selector:
    {{- include "nacre.selectorLabels" . | nindent 4 }}
  ports:
    {{- include "nacre.dnsPorts" . | nindent 4 }}
{{- end }}
