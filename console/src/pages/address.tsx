/** What runs at an address, what happened to it, and what it does as a client. */
import { useMemo } from "preact/hooks";
import { useLive } from "../api/live";
import { useMe } from "../api/me";
import { answersOf, missingOf, type AllNodes } from "../api/node";
import type { Page } from "../frame/frame";
import { namespaceOf, to } from "../frame/place";
import { Act } from "../parts/act";
import { Head, quoted, Section, Terminal } from "../parts/basics";
import { openDialog } from "../parts/dialog";
import { namespaceName } from "../parts/namespace";
import { Waiting } from "../parts/waiting";
import { number, phrase, sentence, t } from "../words/language";
import { AddressAnswer } from "./address/answer";
import { AsClient, useClient } from "./address/client";
import { Greedy, useGreed } from "./address/greed";
import { ChangesFrom, Requests, type Entry } from "./address/people";
import type { Changes } from "./find/changes";
import { goneOf } from "./services/answer";
import type { Why } from "./services/answers";
import { EndDialog } from "./services/changes/ending";
import { SwitchDialog } from "./services/changes/offline";
import { Events } from "./services/events";
import { InstanceTable } from "./services/instance-table";
import { eventsByAddress } from "./services/last-hour";
import { mayEverywhere } from "./services/rights";

const day = 86_400_000;

/** What ran at an address that the node knows nothing about. */
const nothing: Why = { instances: [], found: 0, services: [], history: [], missingNodes: [] };

export const AddressPage: Page = ({ place }) => {
  const me = useMe();
  const ip = place.name.trim();
  // Users who may not read all namespaces see the one that is chosen above.
  const namespace = mayEverywhere(me, "r") ? undefined : namespaceOf(place);
  const asked = useLive<Why>(ip ? "nacre/admin/why" : undefined, {
    instance: ip,
    namespaceId: namespace,
  });
  const why = asked.refusal?.status === 404 ? nothing : asked.refusal ? undefined : asked.answer;
  const client = useClient(ip);
  const greed = useGreed(ip);
  const audit = useLive<AllNodes<{ entries: Entry[] }>>(
    me.admin && ip ? "nacre/admin/audit" : undefined,
    { address: ip, limit: 50, node: "all" },
  );
  const changes = useLive<Changes>(ip ? "nacre/admin/changes" : undefined, {
    address: ip,
    limit: 20,
  });
  const requests = answersOf(audit.answer)
    .flatMap(x => x.answer.entries)
    .sort((a, b) => b.at - a.at);
  return (
    <>
      <Head
        crumbs={[<a href={to("")}>{t("Overview")}</a>]}
        title={<code>{ip}</code>}
        answer={
          why && <AddressAnswer why={why} client={client} greed={greed} person={requests[0]} />
        }
        actions={why && <Actions ip={ip} why={why} namespace={namespace} />}
      />
      {namespace !== undefined && (
        <p class="soft">
          {sentence("Showing only {0}. Select another namespace above.", namespaceName(namespace))}
        </p>
      )}
      {why ? <Here why={why} /> : <Waiting of={asked} />}
      {greed && <Greedy of={greed} />}
      <div class="halves">
        {why && why.history.length > 0 && (
          <Section title={t("Events")}>
            <Events events={why.history} withService />
          </Section>
        )}
        <AsClient client={client} />
        <ChangesFrom ip={ip} all={changes.answer?.changes ?? []} />
      </div>
      {requests.length > 0 && <Requests of={requests} missing={missingOf(audit.answer)} />}
      <Terminal
        commands={[`nacre why ${quoted(ip)}${namespace ? ` -n ${quoted(namespace)}` : ""}`]}
      />
    </>
  );
};

/** The instances, and those that went in the last day. */
function Here({ why }: { why: Why }) {
  const events = useMemo(() => eventsByAddress(why.history), [why.history]);
  const gone = goneOf(why)
    .filter(x => x.at > Date.now() - day)
    .map(x => ({ gone: x }));
  if (why.instances.length + gone.length === 0) return null;
  return (
    <Section title={t("Instances")}>
      <InstanceTable
        rows={[...why.instances.map(instance => ({ instance })), ...gone]}
        events={events}
        withService
      />
      {why.found > why.instances.length && (
        <p class="soft">
          {phrase("Showing {0} of {1}.", number(why.instances.length), number(why.found))}
        </p>
      )}
    </Section>
  );
}

function Actions({ ip, why, namespace }: { ip: string; why: Why; namespace: string | undefined }) {
  const me = useMe();
  if (!mayEverywhere(me, "w", namespace) || why.instances.length === 0) return null;
  const changed = why.instances.filter(x => x.override);
  const offline = changed.filter(x => x.state === "offline");
  const given = why.instances.filter(x => x.consumers);
  return (
    <>
      {changed.length > 0 && (
        <Act onClick={() => openDialog(<EndDialog subject={{ ip, namespace, chosen: changed }} />)}>
          {changed.length === 1 ? t("Clear override…") : t("Clear overrides…")}
        </Act>
      )}
      {offline.length > 0 && (
        <Act
          onClick={() =>
            openDialog(<SwitchDialog subject={{ ip, namespace, chosen: offline }} isOnline />)
          }
        >
          {t("Put online…")}
        </Act>
      )}
      {given.length > 0 && (
        <Act
          onClick={() =>
            openDialog(<SwitchDialog subject={{ ip, namespace, chosen: why.instances }} />)
          }
        >
          {t("Take offline in all services…")}
        </Act>
      )}
    </>
  );
}
