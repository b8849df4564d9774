# Configurations in API v1, where parameters select one of several calls on a path.
parameters:
  tag: {type: string, description: Asks for the version with this tag.}
  show: {type: string, description: "With `all`, returns the content and its details as JSON."}
  search:
    type: string
    description: "Lists configurations: `accurate` compares whole names, and `blur` allows `*` in them."
  pageNo: {type: integer, description: "The page, counted from 1. A search requires it."}
  pageSize: {type: integer, description: "The number of items per page, up to 10000. A search requires it."}
  beta: {type: boolean, description: Applies the call to the beta version.}
  export: {type: boolean, description: "Returns a ZIP archive in the old format. Requires `ids`, which may be empty."}
  exportV2: {type: boolean, description: "Like `export`, but the archive has the details in `.metadata.yml`."}
  import: {type: boolean, in: query, description: Imports an uploaded archive instead.}
  clone: {type: boolean, in: query, description: Copies the configurations that a JSON body lists instead.}
  withVersion.ignored: {type: boolean, hidden: true, description: Has no effect here.}
  delType: {type: string, description: "With `ids`, deletes the configurations in the parameter `ids` instead."}
  ids: {type: string, description: "The IDs for `delType=ids`, separated by commas."}

operations:
  - routes:
      GET /v1/cs/configs: getConfigV1
    description: >-
      Returns the content as plain text, or the status 404. `show`, `search` and `beta` return JSON, and the body of
      `show=all` is empty if there is no such configuration. In searches and exports, `dataId` and `group` are
      filters and may be empty.
    parameters: [configKeyV1, tag, Vipserver-Tag, show, beta, search, pageNo, pageSize, configFilters, export, exportV2,
                 ids.configExport, withVersion.ignored]
    responses:
      "200":
        description: The content, or the answer of the selected call.
        headers:
          Content-MD5: {schema: {type: string}, description: "The MD5 of the content in hex, which listeners send."}
          Config-Type: {schema: {type: string}, description: The format of the content.}
        content:
          text/plain: {schema: {type: string}, example: "timeout: 30"}
          application/json: {schema: {anyOf: [{$ref: ConfigV1}, {$ref: ConfigPageV1}, {$ref: RestResult}]}}
          application/octet-stream: {schema: {type: string, format: binary}}
      "404":
        description: There is no such configuration. The body is plain text, in spite of its content type.
        content:
          # Text is first, so that openapi-python-client doesn't parse JSON.
          text/plain: {schema: {type: string}}
          application/json: {schema: {type: string, format: binary}}

  - routes:
      POST /v1/cs/configs: publishConfigV1
    description: >-
      Details that the request lacks stay as they are,
      except `encryptedDataKey`. A wrong `casMd5` gives `false` with the status 500.
      `import=true` and `clone=true` take the bodies of `importConfigsV3` and `cloneConfigsV3` instead of the form.
    parameters: [configKeyV1, configPublish, import, clone, configCopy]
    responses:
      "200":
        description: "`true`, or a `RestResult` with the report of an import or a clone."
        content:
          application/json: {schema: {}, example: true}
      "500":
        description: "`false` if the content has another MD5 than `casMd5`, or else an error."
        content:
          application/json: {schema: {}, example: false}
          text/plain: {schema: {type: string}}

  - routes:
      DELETE /v1/cs/configs: deleteConfigV1
    description: "`delType=ids` needs neither `dataId` nor `group`, and ignores them."
    parameters: [configKeyV1, tag.configWrite, beta, delType, ids, configAuthor, casMd5.configHeader, ifVersion]
    responses:
      "200":
        description: "`true`, which `beta` and `delType` wrap in a `RestResult`."
        content:
          application/json: {schema: {}, example: true}
      "500":
        description: "`false` if the content has another MD5 than `casMd5`, or else an error."
        content:
          application/json: {schema: {}, example: false}
          text/plain: {schema: {type: string}}

  - routes:
      GET /v1/cs/configs/catalog: getConfigDetailsV1
    parameters: [configKeyV1, withVersion.ignored]
    returns: {$ref: ConfigDetailsV1}
