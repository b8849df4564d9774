/** Who would be refused by authentication? */
import { useLive } from "../../api/live";
import { answersOf } from "../../api/node";
import { AddressLink, Name, State, When } from "../../parts/basics";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, sentence, t } from "../../words/language";
import { Gaps, Obstacles, type Joined, type Obstacle } from "../operation/obstacles";

interface Caller {
  address: string;
  user: string | null;
  login: "valid" | "none" | "invalid" | "unchecked";
  app: string;
  version: string;
  connected: boolean;
  lastAt: number;
  needs: { resource: string; action: string }[];
}

/** `nacre/admin/callers` */
type CallersAnswer = Joined<
  { found: number; inTrouble: number; obstacles: Obstacle[] },
  { callers: Caller[] }
>;

const isRefused = (x: Caller): boolean => x.login !== "valid" || x.needs.length > 0;

const loginInWords = ({ login }: Caller): string =>
  t(login === "none" ? "no login" : login === "invalid" ? "invalid login" : "unchecked login");

const applicationOf = (x: Caller): string =>
  ["", "-", "unknown"].includes(x.app) ? x.version : x.app;

/** Why the list may lack callers. */
const obstacleWords = () => ({
  "no-administrator": t("{1} records callers only once there is an administrator."),
  "earlier-connections": t(
    "{1} has connections from before it recorded callers. Restart these applications.",
  ),
  unchecked: t("{1} has callers with an unchecked password: {0}"),
  "too-short": t("The list of {1} only goes back to {3}."),
  "node-missing": t("No response from {1}."),
});

export function Callers() {
  const known = useLive<CallersAnswer>("nacre/admin/callers", { node: "all", limit: 500 });
  const joined = known.answer?.joined;
  if (!joined) return known.answer ? <Gaps of={known.answer} /> : <Waiting of={known} />;
  const rows = answersOf(known.answer).flatMap(({ node, answer }) =>
    answer.callers.filter(isRefused).map((x, i) => ({ ...x, key: `${node} ${i}` })),
  );
  rows.sort((a, b) => a.address.localeCompare(b.address));
  return (
    <section class="stack">
      <p>
        {sentence(
          "With authentication, {0} of {1} callers in the last hour would be refused. Programs that call less often are not listed.",
          number(joined.inTrouble),
          number(joined.found),
        )}
      </p>
      <div class="warns">
        <Obstacles of={joined.obstacles} words={obstacleWords()} />
      </div>
      {rows.length > 0 && (
        <Table
          label={t("Callers")}
          keyOf={x => x.key}
          rows={rows}
          columns={[
            {
              title: t("User"),
              cell: x =>
                x.user === null ? (
                  <State kind="fails">{loginInWords(x)}</State>
                ) : (
                  <span class="strong user-name">{x.user}</span>
                ),
            },
            { title: t("Address"), cell: x => <AddressLink address={x.address} /> },
            { title: t("Application"), cell: x => <Name text={applicationOf(x)} /> },
            {
              title: t("Last call"),
              cell: x => (x.connected ? t("connected") : <When at={x.lastAt} />),
            },
            {
              title: t("Missing permissions"),
              phone: "whole",
              cell: x => (
                <ul>
                  {x.needs.map(need => (
                    <li key={`${need.action} ${need.resource}`}>
                      <code>{need.action}</code> <Name text={need.resource} />
                    </li>
                  ))}
                </ul>
              ),
            },
          ]}
        />
      )}
    </section>
  );
}
