# Joined sites.
parameters:
  name: {type: string, example: west, description: The name of the followed site.}
  name.checked: {type: string, description: Only this followed site.}
  name.evacuated: {type: string, default: here, description: "A followed site, or `here`."}
  servers: {type: string, description: "The URLs of up to 32 of its nodes, separated by commas. A new site needs them."}
  services: {type: string, description: "What to follow, separated by commas, such as `prod,test/shop,dev/pay@@*`."}
  networks:
    type: string
    description: "Its networks that callers can reach, such as `10.1.0.0/16`, or `any`. Required with `services`."
  allowHttp: {type: boolean, description: Accepts that the password reaches another machine without TLS.}
  dubbo: {type: boolean, description: Also copies Dubbo's mappings and metadata.}
  order: {type: integer, description: "Its place among the followed sites, counted from 1."}
  username: {type: string, description: The user with which this site logs in there.}
  password: {type: string, format: password, description: Required with `username`.}
  settings: [name!, servers, services, networks, dubbo, order, username, password, allowHttp, caFile, certificateFile,
             keyFile, ifVersion.unversioned]
  min: {type: string, example: "30%", description: "A number of instances, such as `3`, or a share, such as `30%`."}
  service.rule: {type: string, description: "The service, as `name` or `group@@name`. Without it, the whole namespace."}
  reason: {type: string, description: "A note for other operators, of up to 256 bytes."}
  dataId: {type: string, description: A configuration in the group that the caller may read.}
  home: {type: string, example: here, description: "The new home: a followed site, or `here`."}
  home.preview: {type: string, default: here, description: "The new home: a followed site, or `here`."}
  store: {type: string, description: "The ID of the home's data, from the preview. Required unless the home is `here`."}
  digest: {type: string, description: "The digest of the group, from the preview."}
  keepsChanges:
    type: boolean
    description: >-
      False replaces the group here with that of the home. Without it, the preview's value applies, and the call is
      refused if the preview has `lost` or a `refusal`.
  seenAt: {type: string, description: "The value from the preview. If the home has moved here since, changes are kept."}
  groupName.home: {type: string, default: DEFAULT_GROUP, description: "The group, or `*` for the whole namespace."}
  groupName.several: {type: string, default: DEFAULT_GROUP, description: "Groups, separated by commas, or `*`."}
  waitedMs: {type: integer, default: 0, description: The time since the operator asked for the move.}
  site: {type: string, example: west, description: The name of the followed site.}
  cursor: {type: string, description: The cursor of the previous page.}

operations:
  - routes:
      GET /nacre/admin/sites: listSites
    returns: {$ref: SiteList}
  - routes:
      POST /nacre/admin/sites: followSite
    parameters: [settings]
    description: A known site keeps the settings that the request omits.
    returns: {$ref: Done}
  - routes:
      POST /nacre/admin/sites/preview: previewSite
    parameters: [settings]
    description: A known site keeps the settings that the request omits.
    returns: {$ref: SitePreview}
  - routes:
      DELETE /nacre/admin/sites: removeSite
    parameters: [name!, ifVersion.unversioned]
    returns: {$ref: Done}
  - routes:
      GET /nacre/admin/sites/check: checkStandby
    parameters: [name.checked]
    returns: {$ref: StandbyCheck}
  - routes:
      POST /nacre/admin/sites/min: setSiteMinimum
    parameters: [min!, namespaceId, service.rule, groupName, ifVersion.unversioned]
    returns: {$ref: Done}
  - routes:
      DELETE /nacre/admin/sites/min: removeSiteMinimum
    parameters: [namespaceId, service.rule, groupName, ifVersion.unversioned]
    returns: {$ref: Done}
  - routes:
      POST /nacre/admin/sites/evacuation: evacuateSite
    parameters: [name.evacuated, reason, ifVersion.unversioned]
    returns: {$ref: Done}
  - routes:
      DELETE /nacre/admin/sites/evacuation: endEvacuation
    parameters: [name.evacuated, ifVersion.unversioned]
    returns: {$ref: Done}
  - routes:
      GET /nacre/admin/sites/evacuation/preview: previewEvacuation
    parameters: [name.evacuated, ifVersion.unversioned]
    returns: {$ref: EvacuationPreview}
  - routes:
      GET /nacre/admin/sites/service: listSitesOfService
    parameters: [service!, groupName, namespaceId]
    returns: {$ref: SitesOfService}
  - routes:
      GET /nacre/admin/sites/home: getHome
    parameters: [namespaceId, groupName.home, dataId]
    returns:
      type: object
      properties:
        home: {type: string, description: "A followed site, or `here`."}
        nodes: {$ref: NodeAnswers}
    example: {home: east}
  - routes:
      POST /nacre/admin/sites/home: setHome
    parameters: [home!, store, digest, keepsChanges, seenAt, namespaceId, groupName.home, ifVersion.unversioned]
    description: >-
      Call `previewHome` first, and pass on the group's `store`, `keepsChanges` and `seenAt`. **If the preview's
      `keepsChanges` is false, the configurations in `onlyHere` are removed, and those in `different` are replaced.**
    returns: {$ref: Done}
  - routes:
      GET /nacre/admin/sites/home/preview: previewHome
    parameters: [home.preview, namespaceId, groupName.several, waitedMs]
    returns: {$ref: HomePreview}
  - routes:
      GET /nacre/admin/sites/lists: getSiteLists
    parameters: [site!, cursor]
    returns: {$ref: SiteLists}
