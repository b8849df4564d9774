# Logins with a password or at an OIDC provider, and the caller.
parameters:
  username: {type: string, example: nacos, description: The name of the user.}
  password: {type: string, format: password, example: my-password, description: The password of the user.}
  password.first: {type: string, format: password, description: "Without it, the node generates one."}
  code.first:
    type: string
    example: my-code
    description: The content of `first-admin-code` in the data folder, which exists if authentication is enabled.
  redirectUri:
    type: string
    example: "https://nacre.example/nacos/v1/auth/oidc/callback"
    description: The URL of the callback, as it is registered at the provider.
  attempt: {type: string, example: my-attempt, description: The secret that the start of the login returned.}
  code: {type: string, example: my-code, description: The authorization code from the provider.}
  state: {type: string, example: my-state, description: The state that the provider sent back.}
  code.optional: {type: string, description: The authorization code from the provider.}
  state.optional: {type: string, description: The state that the provider sent back.}
  error: {type: string, description: Why the provider refused the login.}

schemas:
  Login:
    type: object
    required: [accessToken, tokenTtl, globalAdmin, username]
    properties:
      accessToken: {type: string, description: Send it as a bearer token.}
      tokenTtl: {type: integer, format: int64, description: Seconds until the token expires.}
      globalAdmin: {type: boolean, description: Whether the user is an administrator.}
      username: {type: string}
    example: {accessToken: eyJhbGciOiJIUzI1NiJ9.e30.c2ln, tokenTtl: 18000, globalAdmin: true, username: nacos}
  FirstAdminV1:
    type: object
    properties:
      username: {type: string}
      password: {type: string}
      code: {type: integer, description: Only after an error.}
      message: {type: string, nullable: true}
      data: {type: string, description: The text of the error.}
    example: {username: nacos, password: my-password}
  CurrentCaller:
    type: object
    properties:
      authentication: {type: boolean, description: Whether logins are enabled.}
      user: {type: string, nullable: true, description: Null without a valid login.}
      admin:
        type: boolean
        description: >-
          True for everyone if `authentication` is false. Some calls then still need an administrator's login.
      permissions: {type: array, items: {$ref: AccessPermission}}
      asciiNames:
        type: boolean
        description: Whether `nacos.core.param.check.enabled` restricts data IDs and groups to ASCII.
      self: {type: string, description: The address of this node.}
      version: {type: string, description: The version of nacre.}
      hasAdmin: {type: boolean, description: "If it is false, create the first administrator."}
      companyLogin: {type: string, description: "`ldap` or `oidc`, if one of them is enabled."}
      groups: {type: array, items: {type: string}, description: Only for a user of LDAP or OIDC.}
      groupDns:
        type: array
        items: {type: string}
        description: The distinguished names of these groups, if they have any.
      nodes: {$ref: NodeAnswers}
    example:
      {authentication: true, user: nacos, admin: true, permissions: [], asciiNames: true, self: "10.0.0.1:8848",
       version: "0.3.0", hasAdmin: true}

operations:
  - routes:
      POST /v1/auth/login: loginV1
      POST /v1/auth/users/login: loginUserV1
      POST /v3/auth/user/login: loginV3
    description: A request with a valid token gets that token back. To get a new one, send none.
    parameters: [username!, password!]
    envelope: none
    returns: {$ref: Login}
  - routes:
      POST /v1/auth/admin: createFirstAdminAliasV1
      POST /v1/auth/users/admin: createFirstAdminV1
    description: If an administrator exists, the status is 200 and `code` is 409.
    parameters: [password.first, code.first!]
    returns: {$ref: FirstAdminV1}
  - routes:
      POST /v3/auth/user/admin: createFirstAdminV3
    description: If an administrator exists, the status is 200 and `code` is 409.
    parameters: [password.first, code.first!]
    returns: {type: object, nullable: true, properties: {username: {type: string}, password: {type: string}}}
    example: {username: nacos, password: my-password}
  - routes:
      GET /v1/auth/oidc/config: getOidcConfigV1
    returns: {type: object, properties: {enabled: {type: boolean}, authType: {type: string}}}
    example: {enabled: false, authType: nacos}
  - routes:
      GET /v1/auth/oidc/login: openOidcLoginV1
    responses:
      "302": {description: A redirect to the web console.}
  - routes:
      POST /v1/auth/oidc/login: startOidcLoginV1
    parameters: [redirectUri!]
    returns: {type: object, properties: {url: {type: string}, attempt: {type: string}}}
  - routes:
      GET /v1/auth/oidc/callback: forwardOidcAnswerV1
    parameters: [code.optional, state.optional, error]
    responses:
      "302": {description: A redirect to the web console.}
  - routes:
      POST /v1/auth/oidc/callback: finishOidcLoginV1
    parameters: [attempt!, redirectUri!, code!, state!]
    returns: {$ref: Login}
  - routes:
      GET /nacre/admin/me: getCaller
    description: Without a valid login, `user` is null.
    returns: {$ref: CurrentCaller}
