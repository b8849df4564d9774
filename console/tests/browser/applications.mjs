/** Applications that listen to a configuration by long polling, each from an address of its own. */
import { Buffer } from "node:buffer";
import { createHash } from "node:crypto";
import { request } from "node:http";
import { ask, becomes, plan, tokenOf } from "./kit.mjs";

function send(url, options, body) {
  return new Promise((resolve, reject) => {
    const sent = request(url, { ...options, agent: false }, answer => {
      const parts = [];
      answer.on("data", x => parts.push(x)).on("error", reject);
      answer.on("end", () => resolve(Buffer.concat(parts).toString()));
    });
    sent.on("error", reject).end(body);
  });
}

function listen({ dataId, groupName: group, namespaceId: tenant }, address, node, token) {
  const stop = new globalThis.AbortController();
  const application = { address, content: "", stop: () => stop.abort() };
  const path = `http://${node}/nacos/v1/cs/configs`;
  const headers = {
    Authorization: `Bearer ${token}`,
    "Content-Type": "application/x-www-form-urlencoded",
    "Long-Pulling-Timeout": "600000",
  };
  const options = { localAddress: address, signal: stop.signal, headers };
  const follow = async () => {
    for (;;) {
      application.content = await send(
        `${path}?${new URLSearchParams({ dataId, group, tenant })}`,
        options,
      );
      const md5 = createHash("md5").update(application.content).digest("hex");
      const form = new URLSearchParams({
        "Listening-Configs": `${dataId}\x02${group}\x02${md5}\x02${tenant}\x01`,
      });
      await send(`${path}/listener`, { ...options, method: "POST" }, String(form));
    }
  };
  follow().catch(failed => {
    if (!stop.signal.aborted) application.content = String(failed);
  });
  return application;
}

/** Runs `steps` while an application listens at each of the addresses, spread over the nodes. */
export async function withApplications(key, addresses, steps) {
  const token = await tokenOf(plan.admin);
  const all = addresses.map((x, i) => listen(key, x, plan.nodes[i % plan.nodes.length], token));
  const count = async () => {
    const fields = {
      key: `${key.groupName}@@${key.dataId}`,
      namespaceId: key.namespaceId,
      node: "all",
    };
    const { nodes } = await ask("nacre/admin/configs", fields);
    return nodes.flatMap(x => x.answer?.listeners ?? []).length;
  };
  try {
    await becomes(count, all.length);
    await steps(all);
  } finally {
    for (const x of all) x.stop();
  }
}
