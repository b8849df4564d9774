# There is no public image. docs/start/container.md describes how to build one.
image:
  repository: nacre
  tag: "" # in quotes, or 1.10 becomes 1.1. Default: the chart's appVersion
  pullPolicy: IfNotPresent
imagePullSecrets: []

replicas: 3

# An existing secret with NACOS_AUTH_IDENTITY_KEY, NACOS_AUTH_IDENTITY_VALUE, NACOS_AUTH_ENABLE and,
# for a new cluster, NACRE_AUTH_ADMIN_PASSWORD: docs/start/kubernetes.md.
# Its other entries become environment variables too. Default: the name of the release.
secret: ""

# TLS for clients, on the ports 8848 and 9848.
tls:
  secret: "" # an existing secret with tls.crt and tls.key, as cert-manager creates it

# TLS between the nodes: docs/start/kubernetes.md.
peerTls:
  secret: "" # an existing secret with tls.crt, tls.key and ca.crt
  compatibility: false # also accept nodes without TLS, while you enable it

# The service for clients.
service:
  type: "" # LoadBalancer or NodePort. Default: ClusterIP, or the type that you have set with kubectl
  nodePort: 30848 # for NodePort. gRPC gets the port 1000 above, where SDKs expect it
  loadBalancerSourceRanges: []
  annotations: {}

# For the Prometheus Operator.
serviceMonitor:
  enabled: false
  labels: {} # those by which your Prometheus selects it
  tlsConfig: {} # with tls.secret: how Prometheus verifies the certificate

# The alerts of docs/operations/monitoring.md, for this release. Needs serviceMonitor.enabled.
prometheusRule:
  enabled: false
  labels: {} # those by which your Prometheus selects it

# For programs without an SDK: docs/applications/dns-xds.md.
discovery:
  dns: false # on port 53 of the service RELEASE-dns
  xds: false # on port 18848 of the service for clients
  namespaces: "" # those that they show without a login, such as public,prod (public\,prod with --set). Default with logins: none

# Domain of the Kubernetes cluster.
domain: cluster.local

# More environment variables. docs/reference/options.md lists them. They take precedence over the secret.
# Don't repeat a variable that the chart sets, such as NACRE_DATA_DIR: Helm 4 fails with "duplicate entries".
env: []

storage:
  size: 1Gi
  className: "" # default: the cluster's default class

resources:
  requests:
    cpu: 100m
    memory: 128Mi
  limits:
    memory: 1Gi

nodeSelector: {}
tolerations: []
affinity: {}
# The default is one constraint: on different hosts, if possible. Each of yours gets its missing keys.
topologySpreadConstraints: []
priorityClassName: ""

commonLabels: {}
commonAnnotations: {}
podLabels: {}
podAnnotations: {}

# Each key replaces that of the default, which meets the Pod Security Standard "restricted".
podSecurityContext: {}
securityContext: {}
# Lets OpenShift choose the user and the group.
openShift: false

extraVolumes: []
extraVolumeMounts: []

# Each key replaces that of the default, which allows 10 minutes.
startupProbe: {}
