# Calls that register, renew, change and deregister instances.
parameters:
  instanceV1: [serviceV1, ip!, port!, clusterV1, weight, healthy, enabled.v1, enable, ephemeral, metadata]
  instanceV2: [serviceV2, ip!, port!, clusterName.instance, weight, healthy, enabled, ephemeral, metadata]
  clusterV1: [clusterName.v1, cluster.alias]
  clusterName.v1: {type: string, description: "The cluster of the instance. Without it, `cluster` or `DEFAULT`."}
  cluster.alias: {type: string, description: Another name for `clusterName`.}
  cluster: {type: string, default: DEFAULT, description: The cluster of the instance.}
  weight: {type: number, default: 1, description: "Its share of the calls, from 0 to 10000."}
  healthy: {type: boolean, default: true, description: Whether it starts as healthy. Only registrations use it.}
  enabled: {type: boolean, default: true, description: Whether consumers get the instance.}
  enabled.v1: {type: boolean, description: "Whether consumers get the instance. Without it, `enable` or true."}
  enable: {type: boolean, description: Another name for `enabled`.}
  ephemeral:
    type: boolean
    description: >-
      Whether the instance needs heartbeats to stay registered. The default is the switch
      `defaultInstanceEphemeral`, which is normally true.
  metadata: {type: string, description: "Its metadata, as a JSON object of strings or as `a=1,b=2`."}
  heartBeat: {type: boolean, default: false, description: Only renews an instance that is already registered.}

  heartbeat: [ip.beat, port.beat, clusterName.instance, beat]
  ip.beat: {type: string, description: The address of the instance. Needed unless `beat` has it.}
  port.beat: {type: integer, description: The port of the instance. Needed unless `beat` has it.}
  beat:
    type: string
    description: A JSON object with `ip`, `port`, `cluster`, `weight` and `metadata`. Registers an unknown instance.

  weight.patch: {type: number, description: "The new weight, from 0 to 10000."}
  enabled.patch: {type: boolean, description: Whether consumers get the instance.}
  weight.given: {type: number, example: 1, description: "The new weight, from 0 to 10000."}
  enabled.given: {type: boolean, example: true, description: Whether consumers get the instance.}
  metadata.given: {type: string, example: '{"zone":"a"}', description: The new metadata. An empty text keeps it.}

  metadata.batch:
    type: string
    example: '{"zone":"a"}'
    description: The entries, as a JSON object of strings or as `a=1,b=2`. A removal uses only their keys.
  instances:
    type: string
    description: A JSON array of objects with `ip`, `port` and `clusterName`. Without it, all instances.

schemas:
  HeartbeatAnswer:
    type: object
    required: [code]
    properties:
      clientBeatInterval: {type: integer, format: int64, description: Milliseconds until the next heartbeat is due.}
      code: {type: integer, description: "10200 on success, and 20404 if the instance must be registered again."}
      lightBeatEnabled: {type: boolean, description: Whether later heartbeats can omit `beat`.}
    example: {clientBeatInterval: 5000, code: 10200, lightBeatEnabled: true}
  UpdatedInstances:
    type: object
    required: [updated]
    properties:
      updated: {type: array, items: {type: string}}
    example: {updated: ["10.0.0.1:8080:unknown:DEFAULT:ephemeral"]}

operations:
  - routes:
      POST /v1/ns/instance: registerInstanceV1
    description: An ephemeral instance then needs a heartbeat every 5 seconds. See `sendHeartbeatV1`.
    parameters: [instanceV1, ifVersion]
    returns: ok
  - routes:
      POST /v2/ns/instance: registerInstanceV2
      POST /v3/admin/ns/instance: registerInstanceV3
    description: An ephemeral instance then needs a heartbeat every 5 seconds.
    parameters: [instanceV2, ifVersion]
    returns: ok
  - routes:
      POST /v3/client/ns/instance: registerInstanceClientV3
    description: >-
      To keep an ephemeral instance, repeat the call every 5 seconds with `heartBeat=true`. If that returns the
      code 21003, with the status 200, register the instance again.
    parameters: [instanceV2, heartBeat, ifVersion]
    returns: {type: string, nullable: true}
    example: ok

  - routes:
      PUT /v1/ns/instance/beat: sendHeartbeatV1
    parameters: [serviceV1, heartbeat]
    returns: {$ref: HeartbeatAnswer}
  - routes:
      PUT /v2/ns/instance/beat: sendHeartbeatV2
    parameters: [serviceWithGroup, heartbeat]
    envelope: none
    returns: {$ref: HeartbeatAnswer}

  - routes:
      PUT /v1/ns/instance: updateInstanceV1
    description: >-
      Replaces the override, which by default outlives the instance by about a minute. Its metadata is added to the
      registered metadata, and that of earlier updates is erased. An omitted `weight` becomes 1 and an omitted
      `enabled` true, so an offline instance gets calls again.
    parameters: [instanceV1, ifVersion.unversioned]
    returns: ok
  - routes:
      PUT /v2/ns/instance: updateInstanceV2
      PUT /v3/admin/ns/instance: updateInstanceV3
      PUT /v3/console/ns/instance: updateInstanceConsoleV3
    description: >-
      Replaces the override, which by default outlives the instance by about a minute. Its metadata is added to the
      registered metadata, and that of earlier updates is erased. An omitted `weight` becomes 1 and an omitted
      `enabled` true, so an offline instance gets calls again.
    parameters: [instanceV2, ifVersion.unversioned]
    returns: ok
  - routes:
      PATCH /v1/ns/instance: patchInstanceV1
    description: >-
      Omitted values stay as they are. If the instance has no override yet, the new override also keeps its other
      registered values.
    parameters: [serviceV1, ip!, port!, clusterV1, weight.patch, enabled.patch, metadata, ifVersion.unversioned]
    returns: ok
  - routes:
      PATCH /v2/ns/instance: patchInstanceV2
    parameters: [serviceWithGroup, ip!, port!, cluster, weight.given!, enabled.given!, metadata.given!,
                 ifVersion.unversioned]
    envelope: none
    returns: text
    example: ok
  - routes:
      PUT /v3/admin/ns/instance/partial: patchInstanceV3
    description: >-
      Omitted metadata stays as it is. An omitted `weight` or `enabled` is reset, so an offline instance gets calls
      again. To change only one value, use `PATCH /v1/ns/instance`.
    parameters: [instanceV2, ifVersion.unversioned]
    returns: ok

  - routes:
      DELETE /v1/ns/instance: deregisterInstanceV1
    description: >-
      Also succeeds if there is no such instance. A running SDK keeps its instance, so stop it or set `enabled=false`
      with an update. Without `ephemeral`, it finds either kind. Weight, state and metadata have no effect.
    parameters: [instanceV1, ifVersion]
    returns: ok
  - routes:
      DELETE /v2/ns/instance: deregisterInstanceV2
      DELETE /v3/admin/ns/instance: deregisterInstanceV3
      DELETE /v3/console/ns/instance: deregisterInstanceConsoleV3
      DELETE /v3/client/ns/instance: deregisterInstanceClientV3
    description: >-
      Also succeeds if there is no such instance. A running SDK keeps its instance, so stop it or set `enabled=false`
      with an update. Without `ephemeral`, it finds either kind. Weight, state and metadata have no effect.
    parameters: [instanceV2, ifVersion]
    returns: ok

  - routes:
      PUT /v1/ns/instance/metadata/batch: addInstanceMetadataV1
      DELETE /v1/ns/instance/metadata/batch: removeInstanceMetadataV1
    description: >-
      Changes only the metadata. If an instance has no override yet, the new override also keeps its other registered
      values.
    parameters: [serviceV1, metadata.batch!, instances, ifVersion.unversioned]
    returns: {$ref: UpdatedInstances}
  - routes:
      PUT /v2/ns/instance/metadata/batch: addInstanceMetadataV2
      PUT /v3/admin/ns/instance/metadata/batch: addInstanceMetadataV3
      DELETE /v2/ns/instance/metadata/batch: removeInstanceMetadataV2
      DELETE /v3/admin/ns/instance/metadata/batch: removeInstanceMetadataV3
    description: >-
      Changes only the metadata. If an instance has no override yet, the new override also keeps its other registered
      values.
    parameters: [serviceV2, metadata.batch!, instances, ifVersion.unversioned]
    returns: {$ref: UpdatedInstances}
