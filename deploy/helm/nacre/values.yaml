# There is no public image. docs/container.md describes how to build one.
image:
  repository: nacre
  tag: "" # default: the chart's appVersion
  pullPolicy: IfNotPresent
imagePullSecrets: []

replicas: 3

# An existing secret with NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE.
# Its other entries become environment variables too. Default: the name of the release.
secret: ""

# TLS for clients, on the ports 8848 and 9848.
tls:
  secret: "" # an existing secret with tls.crt and tls.key, as cert-manager creates it

# For programs without an SDK: docs/dns-xds.md.
discovery:
  dns: false # on port 53 of the service
  xds: false # on port 18848
  namespaces: "" # those that they show, such as public,prod. Required with authentication

# Domain of the Kubernetes cluster.
domain: cluster.local

# More environment variables. docs/options.md lists them.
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
