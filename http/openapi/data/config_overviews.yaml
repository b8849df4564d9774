# Overviews of configurations, and the syntax check.
parameters:
  text: {type: string, description: A part of the group or the name.}
  inContent:
    type: boolean
    default: false
    description: "Also looks for `text` in the content, description, keywords and application."
  dataId.part: {type: string, description: "A part of the name, or a pattern with `*`."}
  groupName.part: {type: string, description: "A part of the group, or a pattern with `*`."}
  appName: {type: string, description: "A part of the application, or a pattern with `*`."}
  tag: {type: string, description: "A part of a keyword, or a pattern with `*`."}
  type: {type: string, description: Only configurations in this format.}
  filters: [text, inContent, dataId.part, groupName.part, appName, tag, type]
  sort:
    type: string
    enum: [changed, name]
    default: changed
    description: "Puts the latest change first, or sorts by name."
  limit: {type: integer, default: 100, description: "How many items to return, up to 10000."}
  limit.all: {type: integer, default: 10000, description: "How many items to return, up to 10000."}
  config: {type: string, description: "Up to 100 configurations as `group@@dataId`, separated by commas."}
  ip: {type: string, example: 10.0.0.1, description: The address of the clients.}
  from: {type: string, example: public, description: The ID of the first namespace.}
  to: {type: string, example: staging, description: The ID of the second namespace.}
  content: {type: string, description: "The text to check. Without it, the stored content is checked."}
  casMd5: {type: string, hidden: true, description: Has no effect here.}

schemas:
  ConfigOverviewList:
    type: object
    example:
      {namespaceId: "public", total: 1, configs: [{groupName: "DEFAULT_GROUP", dataId: "app.yaml", type: "yaml",
       description: "", md5: "197d526944db4366ead9cc80e5c23b7d", bytes: 11, modifiedBy: null, modifiedFrom: "127.0.0.1",
       modifiedAt: 1798842999955, gray: [], id: "1", appName: "", tags: ""}], found: 1}
    properties:
      namespaceId: {type: string}
      total: {type: integer, description: The number before the filters.}
      found: {type: integer, description: The number after the filters.}
      configs: {type: array, items: {$ref: ConfigOverview}}
      nodes: {$ref: NodeAnswers}
  ConfigOverview:
    type: object
    properties:
      id: {type: string}
      dataId: {type: string}
      groupName: {type: string}
      type: {type: string}
      description: {type: string}
      appName: {type: string}
      tags: {type: string}
      md5: {type: string, nullable: true, description: Of the formal version. Null if only gray versions exist.}
      bytes:
        type: integer
        format: int64
        nullable: true
        description: Of the formal version. Null if only gray versions exist.
      modifiedBy: {type: string, nullable: true}
      modifiedFrom: {type: string, nullable: true}
      modifiedAt: {type: integer, format: int64, description: Milliseconds since 1970.}
      version: {type: string, nullable: true, description: Null if only gray versions exist.}
      gray: {type: array, items: {$ref: GrayOverview}}
      line:
        type: string
        description: "With `inContent`: the first match in the formal version, up to 200 characters."
      lineNumber: {type: integer}
  GrayOverview:
    type: object
    properties:
      name: {type: string}
      clients: {type: string, description: "Its addresses or its tag, shortened if long."}
      rule: {type: string, description: Only if labels select its clients. Shortened if long.}
      version: {type: string}
  SyntaxCheck:
    type: object
    required: [format, byType, checked, broken, line, column, reason, refuses, message]
    properties:
      format: {type: string, nullable: true, description: Null if the configuration has no format with a check.}
      byType: {type: boolean, description: Whether the format follows from the type instead of the name.}
      checked:
        type: boolean
        description: False if there is nothing to check, or if the check has given up. `message` then says why.
      broken: {type: boolean, description: "If it is false, `line`, `column` and `reason` are null."}
      line: {type: integer, nullable: true}
      column: {type: integer, nullable: true}
      reason: {type: string, nullable: true}
      refuses: {type: boolean, description: Whether the namespace refuses a content with a syntax error.}
      message: {type: string, nullable: true, description: The finding as a sentence.}
    example:
      {format: yaml, byType: false, checked: true, broken: true, line: 2, column: 1,
       reason: Tabs are not allowed for indentation, refuses: false,
       message: "app.yaml is not valid YAML: line 2, column 1: tabs are not allowed for indentation"}
  NamespaceComparison:
    type: object
    description: Compares only formal versions.
    properties:
      configs:
        type: array
        description: Equal ones come last.
        items:
          type: object
          properties:
            groupName: {type: string}
            dataId: {type: string}
            type: {type: string}
            state: {type: string, description: "`differs`, `onlyFrom`, `onlyTo` or `equal`."}
            from: {$ref: ComparedConfig}
            to: {$ref: ComparedConfig}
      differing: {type: integer, description: The configurations that are not equal.}
      found: {type: integer, description: The total of all pages.}
      nodes: {$ref: NodeAnswers}
    example:
      {configs: [{groupName: DEFAULT_GROUP, dataId: app.yaml, type: yaml, state: differs,
       from: {md5: "2d98c54798f4a4fe6cf5cc88d777f864", modifiedAt: 1799427776656},
       to: {md5: "48aba017ad150205e5be8a58977a70bb", modifiedAt: 1799427776665}}], differing: 1, found: 1}
  ComparedConfig:
    type: object
    nullable: true
    description: Null if the namespace lacks the configuration.
    properties:
      md5: {type: string}
      modifiedAt: {type: integer, format: int64, description: Milliseconds since 1970.}

operations:
  - routes:
      GET /nacre/admin/configs/list: listConfigs
    description: All filters ignore case.
    parameters: [namespaceId.config, filters, sort, offset, limit, tenant.forNamespaceId, group.noConfig]
    returns: {$ref: ConfigOverviewList}

  - routes:
      GET /nacre/admin/configs/export: exportConfigs
    parameters: [namespaceId.config, ids.configExport, filters, tenant.forNamespaceId, group.noConfig]
    responses:
      "200":
        description: A ZIP archive.
        content:
          application/octet-stream: {schema: {type: string, format: binary}}
          application/json: {schema: {type: object, properties: {nodes: {$ref: NodeAnswers}}}}

  - routes:
      GET /nacre/admin/configs/listening: countConfigListeners
    parameters: [namespaceId.config, config, tenant.forNamespaceId, configNamesIgnored]
    returns: {$ref: ListenerCounts}

  - routes:
      GET /nacre/admin/configs/listened: listListenedConfigs
    parameters: [ip!]
    returns: {$ref: ListenedConfigs}

  - routes:
      GET /nacre/admin/configs/compare: compareConfigs
    parameters: [from!, to!, offset, limit.all]
    returns: {$ref: NamespaceComparison}

  - routes:
      POST /nacre/admin/configs/check: checkConfig
    parameters: [configKeyAdmin, type.config, content, configAliases, configDetails, configAuthor, casMd5]
    returns: {$ref: SyntaxCheck}
