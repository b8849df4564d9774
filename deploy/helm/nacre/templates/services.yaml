# Gives each pod a name in DNS, by which the nodes find each other.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-headless
  labels:
    {{- include "nacre.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # A node is ready only after it has reached the others, so they need its name before that.
  publishNotReadyAddresses: true
  selector:
    {{- include "nacre.labels" . | nindent 4 }}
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
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "nacre.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "nacre.labels" . | nindent 4 }}
  ports:
    - name: http
      port: 8848
    - name: grpc
      port: 9848
    {{- if $discovery.dns }}
    - name: dns
      port: 53
      targetPort: 5353
      protocol: UDP
    - name: dns-tcp
      port: 53
      targetPort: 5353
    {{- end }}
    {{- if $discovery.xds }}
    - name: grpc-xds
      port: 18848
    {{- end }}
