/** Answers about states that are hard to cause on a real node. */
import { plan, rewrite } from "./kit.mjs";
import { strange } from "./sample.mjs";

/** A stalled disk, whose actor has a silent supervisor, and a handler that throws. */
export function addTrouble(page, thrown = strange) {
  const troubles = {
    "store-writer": {
      state: "unresponsive",
      parent: 0,
      stuck: { message: "write_round", forMs: 12_000 },
    },
    "push-engine": {
      state: "restarting",
      restarts: 3,
      lastFailure: `exception: ${thrown}`,
      lastFailureAt: Date.now(),
    },
  };
  const place = x => Object.keys(troubles).reverse().indexOf(x.kind);
  return rewrite(page, "admin/actors", answer => {
    for (const x of answer.actors ?? [answer])
      if (x.kind in troubles)
        Object.assign(x, troubles[x.kind], { messagesHandled: 0, ageMs: 0, details: undefined });
    // The queue of the inspector is not a backlog.
    for (const x of answer.actors ?? []) if (x.kind === "inspector") x.mailboxLength = 30;
    answer.actors?.sort((a, b) => place(b) - place(a));
  });
}

/** Services get these names in turn. No actor has a backlog, whose notice would move the tree. */
export function addLongNames(page, names) {
  const keys = new Map();
  return rewrite(page, "admin/actors", answer => {
    for (const x of answer.actors ?? [answer]) {
      x.mailboxLength = 0;
      if (x.kind !== "service") continue;
      if (!keys.has(x.id))
        keys.set(x.id, `public@@DEFAULT_GROUP@@${names[keys.size % names.length]}`);
      x.key = keys.get(x.id);
    }
  });
}

/** A sync to the first node is lost and repaired, and the third node is silent. */
export function addRepair(page, [first, second, third] = plan.nodes) {
  const steps = [
    [0, second, "service", "ClientRegisterServiceEvent", "applied"],
    [100, second, "distro-sync", "DistroDelayTask", "sent", first],
    [200, second, "distro-sync", "DistroDelayTask", "sent", third],
    [4_100_000, second, "distro-verify", "DistroVerifyExecuteTask", "compared", first],
    [4_101_000, second, "distro-sync", "DistroDelayTask", "sent", first],
    [4_102_000, first, "service", "ClientRegisterServiceEvent", "applied", second],
  ].map(([offsetMicros, node, actor, event, action, peer]) => ({
    offsetMicros,
    node,
    actor,
    event,
    action,
    peer,
  }));
  return rewrite(page, "/trace", x =>
    Object.assign(x, {
      nodes: [{ node: first }, { node: second }, { node: third, unknown: "no answer" }],
      changes: [
        { atMicros: Date.now() * 1000, what: "registered", instance: "10.7.1.9:8080", steps },
      ],
    }),
  );
}
