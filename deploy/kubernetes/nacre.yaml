# A nacre cluster with three nodes. docs/start/kubernetes.md explains how to install and operate it.
---
# Gives each pod a name in DNS, by which the nodes find each other.
apiVersion: v1
kind: Service
metadata:
  name: nacre-headless
  labels:
    app.kubernetes.io/component: headless
    app.kubernetes.io/name: nacre
    app.kubernetes.io/instance: nacre
spec:
  clusterIP: None
  # A node is ready only after it has reached the others, so they need its name before that.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: nacre
    app.kubernetes.io/instance: nacre
  ports:
    - name: http
      port: 8848
    - name: grpc
      port: 9848
    - name: cluster
      port: 9849
---
# For clients.
apiVersion: v1
kind: Service
metadata:
  name: nacre
  labels:
    app.kubernetes.io/name: nacre
    app.kubernetes.io/instance: nacre
spec:
  selector:
    app.kubernetes.io/name: nacre
    app.kubernetes.io/instance: nacre
  ports:
    - name: http
      port: 8848
    - name: grpc
      port: 9848
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: nacre
  labels:
    app.kubernetes.io/name: nacre
    app.kubernetes.io/instance: nacre
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: nacre
      app.kubernetes.io/instance: nacre
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: nacre
  labels:
    app.kubernetes.io/name: nacre
    app.kubernetes.io/instance: nacre
spec:
  replicas: 3 # change NACOS_REPLICAS too
  serviceName: nacre-headless
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: nacre
      app.kubernetes.io/instance: nacre
  template:
    metadata:
      labels:
        app.kubernetes.io/name: nacre
        app.kubernetes.io/instance: nacre
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 180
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
              app.kubernetes.io/name: nacre
              app.kubernetes.io/instance: nacre
      containers:
        - name: nacre
          image: nacre:0.4.0-dev # docs/start/container.md describes how to build it
          imagePullPolicy: IfNotPresent
          env:
            - name: MODE
              value: cluster
            - name: SERVICE_NAME
              value: nacre-headless
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: DOMAIN_NAME
              value: cluster.local
            - name: NACOS_REPLICAS
              value: "3"
            # The volume itself belongs to a group, but nobody else may read the data.
            - name: NACRE_DATA_DIR
              value: /home/nacos/data/nacre
          # Contains NACOS_AUTH_IDENTITY_KEY, NACOS_AUTH_IDENTITY_VALUE, NACOS_AUTH_ENABLE and,
          # for a new cluster, NACRE_AUTH_ADMIN_PASSWORD.
          envFrom:
            - secretRef:
                name: nacre
          ports:
            - name: http
              containerPort: 8848
            - name: grpc
              containerPort: 9848
            - name: cluster
              containerPort: 9849
          startupProbe:
            httpGet:
              path: /nacos/v1/console/health/liveness
              port: http
              scheme: HTTP # in all probes, HTTPS if SERVER_SSL_CERTIFICATE is set
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          readinessProbe:
            httpGet:
              path: /nacos/v1/console/health/readiness
              port: http
              scheme: HTTP
            periodSeconds: 2
            timeoutSeconds: 3
          livenessProbe:
            httpGet:
              path: /nacos/v1/console/health/liveness
              port: http
              scheme: HTTP
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            preStop:
              exec:
                # The rest of the grace period is for the node to stop.
                command: [timeout, "120", nacre, drain, --wait]
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
            limits:
              memory: 1Gi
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
      volumes:
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
