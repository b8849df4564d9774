/** One node: is it busy, and which limit is close? */
import type { Status } from "../../api/answers";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import type { Page } from "../../frame/frame";
import { to } from "../../frame/place";
import { AddressLink, ButtonLink, Head, Section, State, Terminal } from "../../parts/basics";
import { Meter } from "../../parts/signs";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { bytes, number, phrase, t } from "../../words/language";
import { latest, NodeChart, valuesOf, type Charts } from "./charts";
import { DrainState } from "./drain";
import { isDrained } from "./problems";

interface Limit {
  name: string;
  /** The option that sets it. */
  key: string;
  max: number;
  use: number;
  peak?: number;
  refused?: number;
  /** The node makes room by itself. */
  dropsOldest?: boolean;
  largest?: { who: string; use: number };
}

const isBytes = (x: Limit) => /bytes|memory/.test(x.key);
const partOf = (x: Limit) => (x.max > 0 ? x.use / x.max : 0);
const close = 0.8;
const isClose = (x: Limit) => partOf(x) > close && !x.dropsOldest;

const Who = ({ who }: { who: string }) =>
  /^[\d.]+$|^[\da-f:]+$/i.test(who) ? <AddressLink address={who} /> : <code>{who}</code>;

function Answer({
  status,
  charts,
  limits,
}: {
  status: Status;
  charts?: Charts | undefined;
  limits: Limit[];
}) {
  const cpu = charts && latest(valuesOf(charts, "cpu"));
  const worst = limits.filter(isClose).sort((a, b) => partOf(b) - partOf(a))[0];
  return (
    <>
      {status.ready ? (
        <span class="works">{t("Ready")}</span>
      ) : (
        <span class="fails">{t("Not ready")}</span>
      )}
      {cpu !== undefined && <span class="soft"> · CPU {number(cpu)}%</span>}{" "}
      {worst &&
        phrase(
          worst.largest ? "{0} in use, mostly by {1}." : "{0} in use.",
          <span class="warns">
            {phrase("{0} of the limit “{1}”", `${number(partOf(worst) * 100)}%`, t(worst.name))}
          </span>,
          worst.largest && <Who who={worst.largest.who} />,
        )}
    </>
  );
}

const amount = (x: Limit, value: number) => (isBytes(x) ? bytes(value) : number(value));

const LimitLine = ({ limit: x }: { limit: Limit }) => (
  <li>
    <div class="row apart">
      <span class={x.name.startsWith("gRPC") ? undefined : "first"}>{t(x.name)}</span>
      <span class="soft">
        {x.max > 0 ? phrase("{0} of {1}", amount(x, x.use), amount(x, x.max)) : amount(x, x.use)}
      </span>
    </div>
    <Meter part={partOf(x)} kind={isClose(x) ? "warns" : undefined} />
    {isClose(x) && (
      <p class="small soft">
        {x.largest &&
          phrase(
            "Top user: {0} with {1}.",
            <Who who={x.largest.who} />,
            amount(x, x.largest.use),
          )}{" "}
        {phrase("Option: {0}", <code>{x.key}</code>)}
      </p>
    )}
    {!!x.refused && (
      <p class="small fails">{phrase("Rejected since startup: {0}", number(x.refused))}</p>
    )}
  </li>
);

/** The closest limits. The others are far away, and one click. */
function Limits({ limits }: { limits: Limit[] }) {
  const sorted = [...limits].sort((a, b) => partOf(b) - partOf(a));
  const isShown = (x: Limit, i: number) => i < 5 || isClose(x) || !!x.refused;
  const lines = (list: Limit[]) => (
    <ul class="stack airy">
      {list.map(x => (
        <LimitLine key={x.name} limit={x} />
      ))}
    </ul>
  );
  return (
    <Section title={t("Limits")}>
      {lines(sorted.filter(isShown))}
      <details>
        <summary>{t("Other limits")}</summary>
        {lines(sorted.filter((x, i) => !isShown(x, i)))}
      </details>
    </Section>
  );
}

/** The console's own request, which mostly waits. */
const isOwnPoll = (name: string) => name.endsWith("/nacre/admin/live");

const Requests = ({ requests }: { requests: Charts["requests"] }) => (
  <Section title={t("Top requests")}>
    {requests.length === 0 ? (
      <p class="soft">{t("No requests in the last minute.")}</p>
    ) : (
      <Table
        label={t("Requests")}
        keyOf={x => x.name}
        rows={requests}
        sortBy={t("Per second")}
        columns={[
          { title: t("Request"), cell: x => <code>{x.name}</code> },
          {
            title: t("Per second"),
            phone: "side",
            kind: "number",
            cell: x => number(x.perSecond, x.perSecond < 10 ? 1 : 0),
            by: x => -x.perSecond,
          },
          {
            title: t("Max latency"),
            kind: "number",
            cell: x => (x.slowestMs === null ? "–" : `${number(x.slowestMs, 1)} ms`),
            by: x => -(x.slowestMs ?? 0),
          },
        ]}
      />
    )}
  </Section>
);

export const NodePage: Page = ({ place }) => {
  const me = useMe();
  const address = place.name || me.self;
  const node = address === me.self ? undefined : address;
  const status = useLive<Status>("nacre/admin/status", { node });
  const charts = useLive<Charts>("nacre/admin/charts", { node });
  const limits = useLive<{ limits: Limit[] }>("nacre/admin/limits", { node });
  const head = (answer?: preact.ComponentChildren) => (
    <Head
      crumbs={[<a href={to("cluster")}>{t("Cluster")}</a>]}
      title={<code>{address}</code>}
      answer={answer}
      actions={<ButtonLink href={to("actors", address)}>{t("Actors")}</ButtonLink>}
    />
  );
  if (!status.answer)
    return (
      <>
        {head(status.refusal && <State kind="fails">{t("This node is not responding.")}</State>)}
        <Waiting of={status} />
      </>
    );
  const drained = isDrained(status.answer);
  const all = limits.answer?.limits ?? [];
  return (
    <>
      {head(!drained && <Answer status={status.answer} charts={charts.answer} limits={all} />)}
      {drained && (
        <div class="answer">
          <DrainState node={address} />
        </div>
      )}
      <Section title={t("Last 10 minutes")}>
        {charts.answer ? (
          <div class="charts">
            {charts.answer.series
              .filter(x => x.name !== "instances")
              .map(x => (
                <NodeChart key={x.name} charts={charts.answer!} name={x.name} />
              ))}
          </div>
        ) : (
          <Waiting of={charts} />
        )}
      </Section>
      <div class="halves">
        {limits.answer ? <Limits limits={limits.answer.limits} /> : <Waiting of={limits} />}
        {charts.answer && (
          <Requests requests={charts.answer.requests.filter(x => !isOwnPoll(x.name))} />
        )}
      </div>
      <Terminal commands={["nacre top", "nacre limits"]} />
    </>
  );
};
