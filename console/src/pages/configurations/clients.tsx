/** Who has which version. After a publish, one sees how it arrives. */
import { useState } from "preact/hooks";
import { rolloutName } from "../../api/answers";
import { useLive } from "../../api/live";
import type { AllNodes } from "../../api/node";
import { AddressLink, classes, NodeLink, Notice, State, type Kind } from "../../parts/basics";
import { Share } from "../../parts/signs";
import { Pager, Table, useOffset } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, sentence, t } from "../../words/language";
import { useCalmRows } from "../services/hooks";
import { tagOf } from "./changes";
import { everywhere, stateFields, type Client } from "./listeners";
import type { ConfigKey, ConfigState } from "./model";

type Holding = "old" | "gray" | "new";

const holdingOf = (x: Client): Holding => (!x.isCurrent ? "old" : x.grayVersion ? "gray" : "new");

const order: Holding[] = ["old", "gray", "new"];
const signs: Record<Holding, Kind> = { old: "warns", gray: "person", new: "works" };

/** More dots would be hard to read. */
const dotsMax = 300;
const pageSize = 50;

function Summary({ clients }: { clients: Client[] }) {
  const count = (x: Holding) => clients.filter(y => holdingOf(y) === x).length;
  const words = {
    old: t("outdated|client"),
    gray: t("on a gray version"),
    new: t("up to date"),
  };
  const kindOf = (x: Holding) => (x === "new" ? undefined : x);
  return (
    <div class="stack">
      <ul class="row legend">
        {order
          .filter(x => count(x) > 0)
          .map(x => (
            <li key={x} class="row">
              <span class="dots" aria-hidden="true">
                <i class={kindOf(x)} />
              </span>
              <span>
                <strong>{number(count(x))}</strong> {words[x]}
              </span>
            </li>
          ))}
      </ul>
      {clients.length <= dotsMax ? (
        <div class="dots" aria-hidden="true">
          {clients.map(x => (
            <i key={x.id} class={kindOf(holdingOf(x))} title={`${x.ip} ${x.app ?? ""}`} />
          ))}
        </div>
      ) : (
        <Share works={count("new") + count("gray")} fails={0} idle={count("old")} />
      )}
    </div>
  );
}

function VersionOf({ client: x }: { client: Client }) {
  const holding = holdingOf(x);
  const text =
    holding === "new"
      ? t("up to date")
      : holding === "old"
        ? t("pending")
        : x.grayVersion === "beta"
          ? t("gray version")
          : x.grayVersion === rolloutName
            ? t("rollout")
            : sentence("gray version {0}", tagOf(x.grayVersion));
  const isSilent = holding === "old" && (x.notifications ?? 0) > 1;
  return (
    <>
      <State kind={signs[holding]}>{text}</State>
      {isSilent && (
        <div class="small soft">{sentence("notified {0} times", number(x.notifications!))}</div>
      )}
    </>
  );
}

const contains = (x: Client, text: string): boolean =>
  `${x.ip} ${x.app ?? ""} ${x.tag} ${x.node}`.toLowerCase().includes(text);

function ClientTable({ clients }: { clients: Client[] }) {
  const [text, search] = useState("");
  const wanted = text.trim().toLowerCase();
  const found = clients.filter(x => contains(x, wanted));
  // Late ones first. The order is made once, so that no row moves when a client gets the version.
  const sorted = [...found].sort(
    (a, b) => order.indexOf(holdingOf(a)) - order.indexOf(holdingOf(b)),
  );
  const rows = useCalmRows(sorted, x => x.id, wanted);
  const [start, go] = useOffset(rows.length);
  const hasApps = clients.some(x => x.app);
  return (
    <div class="stack">
      <div class="row filters">
        <input
          class="field"
          type="search"
          aria-label={t("Filter by IP or application")}
          placeholder={t("Filter by IP or application")}
          value={text}
          onInput={e => {
            search(e.currentTarget.value);
            go(0);
          }}
        />
      </div>
      {rows.length > 0 ? (
        <>
          <Table<Client>
            label={t("Clients")}
            keyOf={x => x.id}
            rows={rows.slice(start, start + pageSize)}
            columns={[
              { title: t("Client"), cell: x => <AddressLink address={x.ip} /> },
              { title: t("Version"), phone: "side", cell: x => <VersionOf client={x} /> },
              hasApps && { title: t("Application"), cell: x => x.app },
              { title: t("Node"), phone: "none", cell: x => <NodeLink address={x.node} /> },
            ]}
          />
          <Pager offset={start} limit={pageSize} found={rows.length} onGo={go} />
        </>
      ) : (
        <p>{t("No matching listeners.")}</p>
      )}
    </div>
  );
}

export function ClientsPart({ configKey }: { configKey: ConfigKey }) {
  const known = useLive<AllNodes<ConfigState>>("nacre/admin/configs", stateFields(configKey));
  const state = everywhere(known);
  if (!state) return <Waiting of={known} />;
  return (
    <section class={classes("stack", "airy")}>
      {state.missing.length > 0 && (
        <Notice
          kind="fails"
          title={sentence(
            "{0} didn't respond, so its listeners are not shown.",
            state.missing.join(", "),
          )}
        />
      )}
      {state.clients.length > 0 ? (
        <>
          <Summary clients={state.clients} />
          <ClientTable clients={state.clients} />
        </>
      ) : (
        state.missing.length === 0 && (
          <p>{t("No listeners. Clients that only read the configuration are not listed.")}</p>
        )
      )}
    </section>
  );
}
