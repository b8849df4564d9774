{{- /* Values from before an upgrade lack these. */}}
{{- $discovery := .Values.discovery | default dict }}
{{- $tls := (.Values.tls | default dict).secret }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "nacre.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ .Release.Name }}-headless
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "nacre.labels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "nacre.labels" . | nindent 8 }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 180
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "nacre.labels" . | nindent 14 }}
      containers:
        - name: nacre
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          env:
            - name: MODE
              value: cluster
            - name: SERVICE_NAME
              value: {{ .Release.Name }}-headless
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: DOMAIN_NAME
              value: {{ .Values.domain }}
            - name: NACOS_REPLICAS
              value: {{ .Values.replicas | quote }}
            # The volume itself belongs to a group, but nobody else may read the data.
            - name: NACRE_DATA_DIR
              value: /home/nacos/data/nacre
            {{- if $tls }}
            - name: SERVER_SSL_CERTIFICATE
              value: /home/nacos/tls/tls.crt
            - name: SERVER_SSL_CERTIFICATE_PRIVATE_KEY
              value: /home/nacos/tls/tls.key
            - name: NACOS_REMOTE_SERVER_RPC_TLS_ENABLETLS
              value: "true"
            - name: NACOS_REMOTE_SERVER_RPC_TLS_CERTCHAINFILE
              value: /home/nacos/tls/tls.crt
            - name: NACOS_REMOTE_SERVER_RPC_TLS_CERTPRIVATEKEY
              value: /home/nacos/tls/tls.key
            {{- end }}
            {{- if $discovery.dns }}
            - name: NACOS_NAMING_DNS_ENABLED
              value: "true"
            - name: NACOS_NAMING_DNS_BIND_ADDRESS
              value: "::"
            {{- end }}
            {{- if $discovery.xds }}
            - name: NACOS_ISTIO_MCP_SERVER_ENABLED
              value: "true"
            {{- end }}
            {{- with $discovery.namespaces }}
            - name: NACRE_DISCOVERY_NAMESPACES
              value: {{ . | quote }}
            {{- end }}
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          envFrom:
            - secretRef:
                name: {{ .Values.secret | default .Release.Name }}
          ports:
            - name: http
              containerPort: 8848
            - name: grpc
              containerPort: 9848
            - name: cluster
              containerPort: 9849
          readinessProbe:
            httpGet:
              path: /nacos/v1/console/health/readiness
              port: http
              scheme: {{ if $tls }}HTTPS{{ else }}HTTP{{ end }}
            periodSeconds: 2
            timeoutSeconds: 3
          livenessProbe:
            httpGet:
              path: /nacos/v1/console/health/liveness
              port: http
              scheme: {{ if $tls }}HTTPS{{ else }}HTTP{{ end }}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            preStop:
              exec:
                # The rest of the grace period is for the node to stop.
                command: [timeout, "120", nacre, drain, --wait]
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /home/nacos/data
            - name: tmp
              mountPath: /tmp
            {{- if $tls }}
            - name: tls
              mountPath: /home/nacos/tls
              readOnly: true
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        {{- with $tls }}
        - name: tls
          secret:
            secretName: {{ . }}
            defaultMode: 0440
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
