/** Search among all actors. The node filters, because there can be a million. */
import { replaceQuery } from "../../frame/place";
import { Button, LinkButton, Name } from "../../parts/basics";
import { namespaceName } from "../../parts/namespace";
import { Pager, Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, t } from "../../words/language";
import { useFollowed } from "../services/hooks";
import { activityOf, isInTrouble, type Actor } from "./actor";

/** `nacre/admin/actors` */
interface Found {
  count: number;
  kinds: Record<string, number>;
  actors: Actor[];
}

const limit = 50;

const figure = (x: Actor, value: number) => (isInTrouble(x) ? "–" : number(value));

export function ActorList({
  node,
  query,
  chosen,
  choose,
}: {
  node: string | undefined;
  query: URLSearchParams;
  chosen: Actor;
  choose: (x: Actor) => void;
}) {
  const key = query.get("text")?.trim() ?? "";
  const kind = query.get("kind") ?? "";
  const offset = Math.max(0, Math.floor(Number(query.get("offset")))) || 0;
  const found = useFollowed<Found>("nacre/admin/actors", { node, kind, key, offset, limit });
  if (!found.answer || found.refusal)
    return (
      <div>
        <Waiting of={found} />
      </div>
    );
  const { actors, count, kinds } = found.answer;
  // The node only looks for the text in names, which many actors don't have.
  const similar = Object.entries(kinds).filter(
    ([x]) => key && x.includes(key.toLowerCase().replaceAll("_", "-")),
  );
  return (
    <div class="stack">
      {similar.length > 0 && (
        <div class="row">
          <span class="soft">{t("Matching kinds:")}</span>
          {similar.map(([x, members]) => (
            <Button
              key={x}
              kind="tiny"
              onClick={() => replaceQuery({ kind: x, text: "", offset: "" })}
            >
              {x} <span class="faint">{number(members)}</span>
            </Button>
          ))}
        </div>
      )}
      {actors.length > 0 ? (
        <Table
          // A new table takes the node's order, which has trouble first.
          key={
            found.question +
            actors
              .filter(isInTrouble)
              .map(x => x.id)
              .join()
          }
          label={t("Actors")}
          rows={actors}
          keyOf={x => String(x.id)}
          kindOf={x => (x.id === chosen.id ? "shown" : undefined)}
          columns={[
            {
              title: t("Actor"),
              cell: x => (
                <>
                  <LinkButton onClick={() => choose(x)}>{x.kind}</LinkButton>
                  <div class="faint small long-name">
                    <Name text={x.key.replace(/^[^@]+(?=@@.*@@)/, namespaceName)} />
                  </div>
                </>
              ),
            },
            { title: t("Messages"), kind: "number", cell: x => figure(x, x.messagesHandled) },
            { title: t("Queued"), kind: "number", cell: x => figure(x, x.mailboxLength) },
            {
              title: t("Activity"),
              phone: "whole",
              cell: x => (
                <div class={`long-name ${isInTrouble(x) ? "fails" : "soft"}`}>{activityOf(x)}</div>
              ),
            },
          ]}
        />
      ) : (
        similar.length === 0 && <p>{t("No matching actors.")}</p>
      )}
      {count > 0 && (
        <Pager
          offset={offset}
          limit={limit}
          found={count}
          onGo={x => replaceQuery({ offset: x ? String(x) : "" })}
        />
      )}
    </div>
  );
}
