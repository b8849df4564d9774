{{- $discovery := .Values.discovery | default dict }}
{{- $tls := (.Values.tls | default dict).secret }}
{{- $peerTls := .Values.peerTls | default dict }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  {{- include "nacre.metadata" (dict "root" .) | nindent 2 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ .Release.Name }}-headless
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "nacre.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      {{- include "nacre.metadata" (dict "root" . "labels" .Values.podLabels "annotations" .Values.podAnnotations) | nindent 6 }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 180
      {{- range $key := list "imagePullSecrets" "nodeSelector" "tolerations" "affinity" "priorityClassName" }}
      {{- with index $.Values $key }}
      {{- dict $key . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      securityContext:
        {{- include "nacre.overlay" (list (include "nacre.defaultPodSecurityContext" . | fromYaml) .Values.podSecurityContext) | nindent 8 }}
      topologySpreadConstraints:
        {{- range .Values.topologySpreadConstraints | default (list dict) }}
        - {{ include "nacre.overlay" (list (include "nacre.defaultSpread" $ | fromYaml) .) | indent 10 | trim }}
        {{- end }}
      containers:
        - name: nacre
          image: "{{ .Values.image.repository }}:{{ include "nacre.imageTag" . }}"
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
            {{- if $peerTls.secret }}
            - name: NACOS_REMOTE_PEER_RPC_TLS_ENABLETLS
              value: "true"
            - name: NACOS_REMOTE_PEER_RPC_TLS_CERTCHAINFILE
              value: /home/nacos/peer-tls/tls.crt
            - name: NACOS_REMOTE_PEER_RPC_TLS_CERTPRIVATEKEY
              value: /home/nacos/peer-tls/tls.key
            - name: NACOS_REMOTE_PEER_RPC_TLS_TRUSTCOLLECTIONCERTFILE
              value: /home/nacos/peer-tls/ca.crt
            - name: NACOS_REMOTE_PEER_RPC_TLS_COMPATIBILITY
              value: {{ $peerTls.compatibility | default false | quote }}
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
          startupProbe:
            {{- include "nacre.overlay" (list (include "nacre.defaultStartupProbe" . | fromYaml) .Values.startupProbe) | nindent 12 }}
          readinessProbe:
            httpGet:
              path: /nacos/v1/console/health/readiness
              port: http
              scheme: {{ if $tls }}HTTPS{{ else }}HTTP{{ end }}
            periodSeconds: 2
            timeoutSeconds: 3
          livenessProbe:
            {{- include "nacre.liveness" . | nindent 12 }}
            periodSeconds: 10
            failureThreshold: 6
          lifecycle:
            preStop:
              exec:
                # The rest of the grace period is for the node to stop.
                command: [timeout, "120", nacre, drain, --wait]
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "nacre.overlay" (list (include "nacre.defaultSecurityContext" . | fromYaml) .Values.securityContext) | nindent 12 }}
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
            {{- if $peerTls.secret }}
            - name: peer-tls
              mountPath: /home/nacos/peer-tls
              readOnly: true
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        {{- range $name, $secret := dict "tls" $tls "peer-tls" $peerTls.secret }}
        {{- if $secret }}
        - name: {{ $name }}
          secret:
            secretName: {{ $secret }}
            defaultMode: 0440
        {{- end }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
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
