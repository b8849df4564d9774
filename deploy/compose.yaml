# A cluster of three nodes on one Docker host: see docs/start/container.md.
name: nacre

x-node: &node
  image: nacre
  pull_policy: never # there is no public image
  restart: always
  stop_grace_period: 60s
  env_file: .env # further options: docs/reference/options.md
  environment:
    NACOS_SERVERS: nacre1:8848 nacre2:8848 nacre3:8848
    NACOS_AUTH_IDENTITY_KEY: x-nacre-node
    NACOS_AUTH_IDENTITY_VALUE: ${CLUSTER_SECRET:?put CLUSTER_SECRET=... into .env}
    NACOS_AUTH_ENABLE: ${NACOS_AUTH_ENABLE:?put NACOS_AUTH_ENABLE=true into .env, or false if the cluster has run without logins}
    # Only the build needs these, and their URLs may contain passwords.
    BASE_IMAGE: ""
    MICROMAMBA_IMAGE: ""
    DEBIAN_MIRROR: ""
    CONDA_MIRROR: ""
    NPM_MIRROR: ""

services:
  nacre1:
    <<: *node
    build: # the image of all nodes
      context: ..
      dockerfile: packaging/container/Containerfile
      args: # optional, from .env
        BASE_IMAGE: ${BASE_IMAGE:-}
        MICROMAMBA_IMAGE: ${MICROMAMBA_IMAGE:-}
        DEBIAN_MIRROR: ${DEBIAN_MIRROR:-}
        CONDA_MIRROR: ${CONDA_MIRROR:-}
        NPM_MIRROR: ${NPM_MIRROR:-}
        UNPATCHED: ${UNPATCHED:-}
    hostname: nacre1
    ports: ["8848:8848", "9848:9848", "8080:8080"]
    volumes: ["data1:/home/nacos/data"]
  nacre2:
    <<: *node
    hostname: nacre2
    volumes: ["data2:/home/nacos/data"]
  nacre3:
    <<: *node
    hostname: nacre3
    volumes: ["data3:/home/nacos/data"]

volumes:
  data1:
  data2:
  data3:
