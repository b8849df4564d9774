/** Changes at another node than the one whose pages are open: see tests/system/console/live_test.py. */
import { ask, becomes, plan, tokenOf } from "./kit.mjs";

export const post = (path, fields, more) => ask(path, fields, { method: "POST", ...more });
export const put = (path, fields) => ask(path, fields, { method: "PUT" });
export const remove = (path, fields) => ask(path, fields, { method: "DELETE" });

export const keyOf = (dataId, namespaceId = "public") => ({
  dataId,
  groupName: "DEFAULT_GROUP",
  namespaceId,
});

export const publish = (dataId, content, namespaceId) =>
  post("v3/console/cs/config", { ...keyOf(dataId, namespaceId), content });

/** An instance that needs no heartbeats, and that nodes may probe. */
export const instanceOf = (serviceName, port) => ({
  serviceName,
  ip: "127.0.0.2",
  port,
  ephemeral: false,
});

export const register = (name, port, more) =>
  post("v3/admin/ns/instance", { ...instanceOf(name, port), ...more });

export const addNamespace = id =>
  post("v3/admin/core/namespace", { namespaceId: id, namespaceName: id });

export const permissionOf = (role, namespace) => ({
  role,
  resource: `${namespace}:*:*`,
  action: "rw",
});

/** Creates a user with a role of the same name, and waits until the first node knows both. */
export async function addUser(username, namespace) {
  await post("v3/auth/user", { username, password: plan.passwords[username] ?? "secret" });
  await post("v3/auth/role", { username, role: username });
  await post("v3/auth/permission", permissionOf(username, namespace));
  const query = { role: username, pageNo: 1, pageSize: 10 };
  const known = () => ask("v3/auth/permission/list", query, { node: 0 });
  await becomes(async () => (await known()).data.totalCount, 1);
}

export const as = async user => ({ headers: { Authorization: `Bearer ${await tokenOf(user)}` } });

let reviewed;

/** Lets carol submit a draft in the namespace `reviewed`. Returns its ID. */
export async function submit(dataId) {
  await (reviewed ??= addNamespace("reviewed")
    .then(() => put("nacre/admin/review", { namespaceId: "reviewed" }))
    .then(() => addUser("carol", "reviewed")));
  const fields = { ...keyOf(dataId, "reviewed"), content: "proposed" };
  return (await post("nacre/admin/drafts", fields, await as("carol"))).id;
}

export const withdraw = async id => post("nacre/admin/drafts/withdraw", { id }, await as("carol"));

/** Nothing listens on this port. */
export const nowhere = "http://127.0.0.1:1";
