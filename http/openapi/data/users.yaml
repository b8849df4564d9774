# Users, roles and permissions.
parameters:
  username: {type: string, example: alice, description: The name of the user.}
  username.filter: {type: string, description: Only this user.}
  username.part: {type: string, example: ali, description: A part of the name.}
  username.holder: {type: string, description: "The user who loses the role. Without it, all users do."}
  password: {type: string, format: password, description: "Required, except for names of LDAP or OIDC."}
  mayExist: {type: boolean, default: false, description: Succeeds if the user exists with this password.}
  newPassword: {type: string, format: password, example: my-new-password, description: The new password.}
  role: {type: string, example: developers, description: The name of the role.}
  role.filter: {type: string, description: Only this role.}
  role.part: {type: string, example: dev, description: A part of the name.}
  resource:
    type: string
    example: "public:*:*"
    description: What the permission covers, as `namespace:group:type/name`. The type is `naming`, `config` or `ai`.
      `*` matches any text.
  action: {type: string, example: r, description: "`r` to read, `w` to write, or `rw`."}
  resource.check: {type: string, description: The resource of the permission to look for.}
  action.check: {type: string, description: "Its action: `r`, `w` or `rw`."}
  grant:
    type: string
    description: 'Permissions to add, as a JSON array such as `[{"resource":"public:*:*","action":"r"}]`.'
  revoke: {type: string, description: "Permissions to remove, in the form of `grant`."}
  addUsers: {type: string, description: A JSON array with the names of users who get the role.}
  removeUsers: {type: string, description: A JSON array with the names of users who lose the role.}
  search: {type: string, description: "With `blur`, `*` in a filter matches any text. With `accurate`, it doesn't."}
  pageNo: {type: integer, example: 1, description: "The page, counted from 1."}
  pageSize: {type: integer, example: 100, description: The number of items per page.}
  pageNo.list: {type: integer, description: "The page, counted from 1."}
  pageSize.list: {type: integer, description: The number of items per page.}

schemas:
  AccessPermission:
    type: object
    properties:
      resource: {type: string, description: "As `namespace:group:type/name`."}
      action: {type: string, description: "`r`, `w` or `rw`."}
  UsersAndRoles:
    type: object
    properties:
      users:
        type: array
        items:
          type: object
          properties:
            name: {type: string}
            roles: {type: array, items: {type: string}}
            unused:
              type: boolean
              description: Only for an entry for OIDC that applies to nobody, unless its name is a user's `sub`.
      roles:
        type: array
        items:
          type: object
          properties:
            name: {type: string}
            version: {type: string, description: For `ifVersion`.}
            users: {type: array, items: {type: string}}
            permissions: {type: array, items: {$ref: AccessPermission}}
      nodes: {$ref: NodeAnswers}
    example:
      {users: [{name: alice, roles: [alice]}], roles: [{name: alice, version: "3af073367610", users: [alice],
       permissions: [{resource: "prod:*:*", action: rw}]}]}
  UserRemoval:
    type: object
    properties:
      done: {type: boolean, description: Always true.}
      loginsEnded: {type: boolean, description: Whether the logins of a user of LDAP or OIDC have ended too.}
    example: {done: true, loginsEnded: false}

operations:
  - routes:
      GET /v1/auth: listUsersAliasV1
      GET /v1/auth/users: listUsersV1
      GET /v3/auth/user/list: listUsersV3
    parameters: [pageNo!, pageSize!, username.filter, search]
  - routes:
      GET /v1/auth/search: searchUsersAliasV1
      GET /v1/auth/users/search: searchUsersV1
      GET /v3/auth/user/search: searchUsersV3
    parameters: [username.part!]
    returns: {type: array, items: {type: string}}
  - routes:
      POST /v1/auth: createUserAliasV1
      POST /v1/auth/users: createUserV1
      POST /v3/auth/user: createUserV3
    parameters: [username!, password, mayExist, ifVersion.unversioned]
  - routes:
      PUT /v1/auth: changePasswordAliasV1
      PUT /v1/auth/users: changePasswordV1
      PUT /v3/auth/user: changePasswordV3
    parameters: [username!, newPassword!, ifVersion.unversioned]
    description: Only administrators may change the passwords of others.
  - routes:
      DELETE /v1/auth: deleteUserAliasV1
      DELETE /v1/auth/users: deleteUserV1
      DELETE /v3/auth/user: deleteUserV3
    parameters: [username!, ifVersion.unversioned]
  - routes:
      DELETE /nacre/admin/account-links: unlinkAccount
    parameters: [username!, ifVersion.unversioned]
    returns: {$ref: Done}

  - routes:
      GET /v1/auth/roles: listRolesV1
      GET /v3/auth/role/list: listRolesV3
    parameters: [pageNo!, pageSize!, username.filter, role.filter, search]
  - routes:
      GET /v1/auth/roles/search: searchRolesV1
      GET /v3/auth/role/search: searchRolesV3
    parameters: [role.part!]
    returns: {type: array, items: {type: string}}
  - routes:
      POST /v1/auth/roles: addRoleV1
      POST /v3/auth/role: addRoleV3
    parameters: [role!, username!, ifVersion.unversioned]
  - routes:
      DELETE /v1/auth/roles: deleteRoleV1
      DELETE /v3/auth/role: deleteRoleV3
    parameters: [role!, username.holder, ifVersion.unversioned]

  - routes:
      GET /v1/auth/permissions: listPermissionsV1
    parameters: [search, pageNo.list, pageSize.list, role.filter, resource.check, action.check]
    description: >-
      With `search`, it needs `pageNo` and `pageSize`, and returns a page. Otherwise, it needs `role`, `resource`
      and `action`, and returns a `Result` with a boolean.
  - routes:
      GET /v3/auth/permission/list: listPermissionsV3
    parameters: [pageNo!, pageSize!, role.filter, search]
  - routes:
      GET /v3/auth/permission: checkPermissionV3
    parameters: [role!, resource!, action!]
    description: The resource must be spelled as it was granted. A granted `rw` counts for both actions.
    returns: {type: boolean}
  - routes:
      POST /v1/auth/permissions: addPermissionV1
      POST /v3/auth/permission: addPermissionV3
      DELETE /v1/auth/permissions: deletePermissionV1
      DELETE /v3/auth/permission: deletePermissionV3
    parameters: [role!, resource!, action!, ifVersion.unversioned]

  - routes:
      GET /nacre/admin/users: listUsersAndRoles
    returns: {$ref: UsersAndRoles}
  - routes:
      POST /nacre/admin/users: createUserWithRole
    description: With `grant`, the user gets a role of the same name. The status is 409 if others have that role.
    parameters: [username!, password, grant, ifVersion.unversioned]
    returns: {$ref: Done}
  - routes:
      DELETE /nacre/admin/users: deleteUserWithRole
    description: Also removes the permissions of the role with the user's name, unless others have that role.
    parameters: [username!, ifVersion.unversioned]
    returns: {$ref: UserRemoval}
  - routes:
      PUT /nacre/admin/roles: changeRole
    description: Changes only what it names. To delete a role, remove all its users and permissions.
    parameters: [role!, addUsers, removeUsers, grant, revoke, ifVersion]
    returns: {$ref: Done}
