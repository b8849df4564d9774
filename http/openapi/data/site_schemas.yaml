# Followed sites, and their instances.
schemas:
  SiteList:
    type: object
    description: >-
      `state`, `ageMs` and `problem` come from the `node` with the worst copy, unless the request names a node.
    properties:
      evacuation: {$ref: SiteEvacuation}
      sites: {type: array, items: {$ref: FollowedSite}}
      mirrors: {type: array, items: {$ref: SiteMirror}}
      ownGroups:
        type: array
        items: {$ref: GroupHome}
        description: Groups that stay writable here, although their namespace is a mirror.
      secondHomes:
        type: array
        items: {$ref: GroupHome}
        description: Groups that this site has taken over, while their former `home` may still accept changes.
      minimums:
        type: array
        description: The rules of `setSiteMinimum`.
        items:
          type: object
          properties:
            namespaceId: {type: string}
            groupName: {type: string, description: Empty for a whole namespace.}
            serviceName: {type: string, description: Empty for a whole namespace.}
            min: {type: string, description: "A number of instances, or a share such as `30%`."}
      nodes: {$ref: NodeAnswers}
    example:
      {evacuation: null, sites: [{name: east, state: current, ageMs: 256, problem: "", node: "10.0.0.2:8848",
       services: 2, instances: 2, usedBy: 1, receivedBytes: 8501, leftOut: {outsideNetworks: 0, invalid: 0,
       overLimit: 0, withoutDubboMetadata: 0}, servers: ["https://10.1.0.1:8848"], follows: [public],
       networks: "10.1.0.0/16", dubbo: false, username: site-west, caFile: "", certificateFile: "", keyFile: "",
       evacuation: null}], mirrors: [{namespaceId: public, groupName: shared, home: east, name: public/shared,
       state: current, ageMs: 297, problem: "", node: "10.0.0.1:8848", configurations: 1, different: 0}], ownGroups: [],
       secondHomes: [], minimums: [{namespaceId: public, groupName: DEFAULT_GROUP, serviceName: shop, min: "30%"}]}
  SiteEvacuation:
    type: object
    nullable: true
    description: Null unless an operator has evacuated the site here.
    properties:
      reason: {type: string}
      by: {type: string}
      since: {type: integer, format: int64, description: Milliseconds since 1970.}
  FollowedSite:
    type: object
    properties:
      name: {type: string}
      state: {type: string, description: "`loading`, `current`, `evacuated` or `stale`."}
      ageMs: {type: integer, format: int64, description: The age of the copy.}
      problem: {type: string, description: "Why the site can't be read, or empty."}
      node: {type: string}
      services: {type: integer}
      instances: {type: integer}
      usedBy: {type: integer, description: The services whose callers get instances of the site.}
      receivedBytes: {type: integer, format: int64}
      leftOut: {$ref: LeftOutInstances}
      servers: {type: array, items: {type: string}}
      follows:
        type: array
        items: {type: string}
        description: The followed services, such as `prod` or `prod/shop`.
      networks: {type: string}
      dubbo: {type: boolean}
      username: {type: string}
      caFile: {type: string}
      certificateFile: {type: string}
      keyFile: {type: string}
      evacuation: {$ref: SiteEvacuation}
  LeftOutInstances:
    type: object
    description: Counts the instances of another site that callers can't get, by cause.
    properties:
      outsideNetworks: {type: integer}
      invalid: {type: integer}
      overLimit: {type: integer}
      withoutDubboMetadata: {type: integer}
      knownAddress: {type: integer, description: "Only for one service: a preferred site has the same address."}
  SiteMirror:
    type: object
    properties:
      namespaceId: {type: string}
      groupName: {type: string, description: "`*` stands for the whole namespace."}
      home: {type: string, description: The site at which the group is changed.}
      name: {type: string, description: The namespace and the group as one name.}
      state: {type: string, description: "`loading`, `current` or `stale`."}
      ageMs: {type: integer, format: int64, description: The age of the copy.}
      problem: {type: string, description: "Why the group can't be copied, or empty."}
      node: {type: string}
      configurations: {type: integer}
      different: {type: integer, description: Configurations that differ from those of the home.}
  GroupHome:
    type: object
    properties:
      namespaceId: {type: string}
      groupName: {type: string}
      home: {type: string, description: "A followed site, or `here`."}
  SitePreview:
    type: object
    properties:
      services: {type: integer, description: The followed services that have instances there.}
      instances: {type: integer, description: "Their instances, including those that would be left out."}
      networks: {type: string}
      outsideNetworks: {type: integer, description: Instances that would be left out because of their address.}
      invalid: {type: integer, description: Instances that would be left out because they are invalid.}
      servicesWithoutOwnInstances:
        type: integer
        description: Services that have no usable instance here, so that callers would get those of the site.
      servicesLosingInstances:
        type: integer
        description: Services whose callers get instances of the site now, and would lose some.
      complete: {type: boolean, description: Whether all lists were read.}
      followsServices: {type: boolean, description: Whether the settings name any services.}
      needsLogin: {type: boolean, description: Whether the site requires a login.}
      warnings: {type: array, items: {type: string}}
    example:
      {services: 2, instances: 2, networks: "10.1.0.0/16", outsideNetworks: 0, invalid: 0,
       servicesWithoutOwnInstances: 1, servicesLosingInstances: 0, complete: true, followsServices: true,
       needsLogin: true, warnings: []}
  EvacuationPreview:
    type: object
    description: >-
      Of the services that have usable instances at the site, `staying` have none elsewhere, and `shrinking` have fewer
      elsewhere. In `keepingClusters`, callers would still get some, because no other site has their cluster name.
    properties:
      moving: {type: integer, description: The services whose callers would move to other sites.}
      staying: {$ref: EvacuatedServices}
      shrinking: {$ref: EvacuatedServices}
      keepingClusters: {$ref: EvacuatedServices}
      nodes: {$ref: NodeAnswers}
    example:
      {moving: 0, staying: {count: 1, services: [{namespaceId: public, service: DEFAULT_GROUP@@orders, instances: 1,
       instancesElsewhere: 0}]}, shrinking: {count: 0, services: []}, keepingClusters: {count: 1,
       services: [{namespaceId: public, service: DEFAULT_GROUP@@shop, instances: 3, instancesElsewhere: 1}]}}
  EvacuatedServices:
    type: object
    properties:
      count: {type: integer}
      services:
        type: array
        description: The first 100.
        items:
          type: object
          properties:
            namespaceId: {type: string}
            service: {type: string, description: As `group@@name`.}
            instances: {type: integer, description: Usable instances at the evacuated site.}
            instancesElsewhere: {type: integer, description: Usable instances at the other sites.}
  SitesOfService:
    type: object
    properties:
      sites: {$ref: ServiceSites}
      nodes: {$ref: NodeAnswers}
    example:
      {sites: {min: "1", needed: 1, usableHere: 0, usableAtPreferredSites: 1, evacuated: false,
       hidesOwnInstances: false, listedHere: 0, reachesProtection: false, keptClusters: [], others: [{name: east,
       state: current, ageMs: 213, used: true, usable: 1, listed: 1, keptForClusters: false,
       leftOut: {outsideNetworks: 0, invalid: 0, overLimit: 0, withoutDubboMetadata: 0, knownAddress: 0},
       instances: [{ip: "10.1.3.1", port: 8080, clusterName: DEFAULT, weight: 1.0, ephemeral: true, used: true,
       metadata: {nacre.site: east}}]}]}}
  ServiceSites:
    type: object
    nullable: true
    description: What other sites have of a service. Null if they have nothing.
    properties:
      min: {type: string, description: "The rule that applies: a number of instances, or a share such as `30%`."}
      needed: {type: integer, description: That rule as a number of instances.}
      usableHere: {type: integer}
      usableAtPreferredSites: {type: integer}
      evacuated: {type: boolean, description: Whether this site is evacuated.}
      hidesOwnInstances: {type: boolean, description: Whether the evacuation hides instances of this site.}
      listedHere: {type: integer, description: The instances of this site that callers use.}
      reachesProtection: {type: boolean, description: Whether the protection threshold is reached.}
      keptClusters:
        type: array
        items: {type: string}
        description: Clusters that the evacuation doesn't hide, because callers would get no other instances of them.
      others: {type: array, items: {$ref: ServiceAtSite}}
  ServiceAtSite:
    type: object
    properties:
      name: {type: string, description: The name of the site.}
      state: {type: string, description: "`current`, `stale` or `evacuated`."}
      ageMs: {type: integer, format: int64, description: The age of the copy.}
      used: {type: boolean, description: Whether callers get instances of this site.}
      usable: {type: integer, description: "Its usable instances, except for addresses that a preferred site has too."}
      listed: {type: integer, description: Those of them that callers get.}
      keptForClusters:
        type: boolean
        description: Callers get them only because an evacuation would otherwise empty their clusters.
      leftOut: {$ref: LeftOutInstances}
      instances:
        type: array
        items:
          type: object
          properties:
            ip: {type: string}
            port: {type: integer}
            clusterName: {type: string}
            weight: {type: number}
            ephemeral: {type: boolean}
            used: {type: boolean, description: Whether callers get it.}
            metadata: {$ref: NamingMetadata}
  StandbyCheck:
    type: object
    properties:
      ready: {type: boolean, description: "True if this site follows a site, and nothing was found."}
      sites:
        type: array
        items:
          type: object
          properties:
            name: {type: string}
            ready: {type: boolean}
            findings: {type: array, items: {$ref: StandbyFinding}}
            notes: {type: array, items: {type: string}, description: "What can't be checked, and other remarks."}
      nodes: {$ref: NodeAnswers}
    example:
      {sites: [{name: east, ready: false, findings: [{name: clusters,
       what: "cluster names differ, so callers that name one can't change the site",
       remedy: give the providers the same cluster names at both sites, count: 1,
       items: ["public/shop (DEFAULT here, x at east)"]}],
       notes: [Passwords are not compared. They must be the same at both sites]}], ready: false}
  StandbyFinding:
    type: object
    properties:
      name: {type: string, description: "A code, such as `tokens` or `users`."}
      what: {type: string}
      remedy: {type: string}
      count: {type: integer, description: The number of affected items.}
      items: {type: array, items: {type: string}, description: The first 100.}
