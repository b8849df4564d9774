# Clients with their instances and subscriptions.
parameters:
  clientId: {type: string, example: "10.0.0.1:8080#true", description: An ID from the list of clients.}
  ip.only: {type: string, description: Only those with this address.}
  port.only: {type: integer, description: Only those with this port.}

operations:
  - routes:
      GET /v2/ns/client/list: listClientsV2
      GET /v3/admin/ns/client/list: listClientsV3
    returns: {type: array, items: {type: string}}
    example: ["10.0.0.1:8080#true"]
  - routes:
      GET /v2/ns/client: getClientDetailsV2
      GET /v3/admin/ns/client: getClientDetailsV3
    parameters: [clientId!]
    returns: {type: object}
  - routes:
      GET /v2/ns/client/publish/list: listClientInstancesV2
      GET /v3/admin/ns/client/publish/list: listClientInstancesV3
      GET /v2/ns/client/subscribe/list: listClientSubscriptionsV2
      GET /v3/admin/ns/client/subscribe/list: listClientSubscriptionsV3
    parameters: [clientId!]
    returns: {type: array, items: {type: object}}
  - routes:
      GET /v2/ns/client/service/publisher/list: listPublishingClientsV2
    description: The list is empty unless both `ip` and `port` are given.
    parameters: [serviceV2, ip.only, port.only]
    returns: {type: array, items: {type: object}}
  - routes:
      GET /v3/admin/ns/client/service/publisher/list: listPublishingClientsV3
      GET /v2/ns/client/service/subscriber/list: listSubscribingClientsV2
      GET /v3/admin/ns/client/service/subscriber/list: listSubscribingClientsV3
    parameters: [serviceV2, ip.only, port.only]
    returns: {type: array, items: {type: object}}
