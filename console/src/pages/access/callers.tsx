/** Who would be refused by authentication? */
import { useLive } from "../../api/live";
import { answersOf, missingOf, type AllNodes } from "../../api/node";
import { AddressLink, Name, State, When } from "../../parts/basics";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, phrase, sentence, t } from "../../words/language";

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
interface CallersAnswer {
  completeSince: number | null;
  complete: boolean;
  earlierConnections: number;
  found: number;
  inTrouble: number;
  callers: Caller[];
}

const isRefused = (x: Caller): boolean => x.login !== "valid" || x.needs.length > 0;

const loginInWords = (x: Caller): string =>
  x.login === "none"
    ? t("no login")
    : x.login === "invalid"
      ? t("invalid login")
      : t("unchecked login");

const applicationOf = (x: Caller): string =>
  ["", "-", "unknown"].includes(x.app) ? x.version : x.app;

/** Why the list of a node may lack callers. */
function Gap({ node, answer }: { node: string; answer: CallersAnswer }) {
  if (answer.earlierConnections > 0)
    return (
      <p class="warns">
        {sentence(
          "{0} has connections from before it recorded callers. Restart these applications.",
          node,
        )}
      </p>
    );
  if (answer.complete) return null;
  const since = <When at={answer.completeSince ?? Date.now()} />;
  return <p class="warns">{phrase("The list of {0} starts {1}.", node, since)}</p>;
}

export function Callers() {
  const known = useLive<AllNodes<CallersAnswer>>("nacre/admin/callers", {
    node: "all",
    limit: 500,
  });
  if (!known.answer) return <Waiting of={known} />;
  const answers = answersOf(known.answer);
  const missing = missingOf(known.answer);
  const sum = (field: "found" | "inTrouble") => answers.reduce((n, x) => n + x.answer[field], 0);
  const rows = answers.flatMap(({ node, answer }) =>
    answer.callers.filter(isRefused).map((x, i) => ({ ...x, key: `${node} ${i}` })),
  );
  rows.sort((a, b) => a.address.localeCompare(b.address));
  return (
    <section class="stack">
      <p>
        {sentence(
          "With authentication, {0} of {1} callers in the last hour would be refused. Programs that call less often are not listed.",
          number(sum("inTrouble")),
          number(sum("found")),
        )}
      </p>
      {missing.length > 0 && (
        <p class="warns">{sentence("No response from {0}.", missing.join(", "))}</p>
      )}
      {answers.map(x => (
        <Gap key={x.node} {...x} />
      ))}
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
