/** The table of services. */
import { missingOf } from "../../api/node";
import { replaceQuery, to } from "../../frame/place";
import { LinkButton, Name, ServiceLink, State, When } from "../../parts/basics";
import { Share } from "../../parts/signs";
import { Pager, Table, type Column } from "../../parts/table";
import { number, phrase, sentence, t } from "../../words/language";
import type { ServiceRow, ServiceRows } from "./answers";
import { useCalmRows, useFollowed } from "./hooks";
import { MissingNodes } from "./missing-nodes";
import { subscriberCount, type SubscriberCounts } from "./subscriber-counts";
import { limit, type ListWish } from "./wish";

const nameOf = (x: ServiceRow) => `${x.groupName}@@${x.name}`;

/** How many clients of all nodes have subscribed to each service. */
function useSubscribers(namespace: string, rows: ServiceRow[]) {
  const service = rows.map(nameOf).sort();
  const all = useFollowed<SubscriberCounts>("nacre/admin/services/subscribers", {
    namespaceId: namespace,
    service,
    node: "all",
  });
  const asked = new URLSearchParams(all.question.split("?")[1]).getAll("service");
  const counts = new Map<string, number>();
  asked.forEach((name, i) => {
    const count = subscriberCount(all.answer, i);
    if (count !== undefined) counts.set(name, count);
  });
  return { counts, missing: missingOf(all.answer) };
}

export function ServiceTable({
  namespace,
  name,
  wish,
  answer,
  question,
}: {
  namespace: string;
  name: string;
  wish: ListWish;
  answer: ServiceRows;
  question: string;
}) {
  const rows = useCalmRows(answer.services, nameOf, question);
  const { counts, missing } = useSubscribers(namespace, rows);
  if (rows.length === 0) return <NoRows namespace={name} wish={wish} found={answer.found} />;
  return (
    <>
      <Table
        label={t("Services")}
        columns={columnsFor(namespace, counts)}
        rows={rows}
        keyOf={nameOf}
        order={{
          by: wish.sort,
          isDown: wish.isDown,
          onChange: (sort, isDown) =>
            replaceQuery({ sort, down: isDown ? "true" : undefined, offset: undefined }),
        }}
      />
      <Pager
        offset={wish.offset}
        limit={limit}
        found={answer.found}
        onGo={offset => {
          replaceQuery({ offset: offset ? String(offset) : undefined });
          scrollTo(0, 0);
        }}
      />
      <MissingNodes nodes={missing} />
    </>
  );
}

function NoRows({ namespace, wish, found }: { namespace: string; wish: ListWish; found: number }) {
  if (found > 0)
    return (
      <p>
        {t("This page is empty.")}{" "}
        <LinkButton onClick={() => replaceQuery({ offset: undefined })}>
          {t("Go to the first page")}
        </LinkButton>
      </p>
    );
  if (!wish.text) return <p>{t("No services have problems.")}</p>;
  return (
    <p>
      {sentence("No services in {0} match “{1}”.", namespace, wish.text)}{" "}
      <a href={to("")}>{t("Search all namespaces")}</a>
    </p>
  );
}

const columnsFor = (
  namespace: string,
  subscribers: ReadonlyMap<string, number>,
): Column<ServiceRow>[] => [
  {
    title: t("Service"),
    by: "name",
    cell: x => <ServiceLink namespace={namespace} group={x.groupName} name={x.name} />,
  },
  {
    title: t("Group"),
    cell: x => <Name text={x.groupName} />,
  },
  {
    title: t("Instances"),
    by: "instances",
    phone: "none",
    cell: x => (
      <Share works={x.instances - x.unhealthy - x.offline} fails={x.unhealthy} idle={x.offline} />
    ),
  },
  { title: t("Status"), by: "state", phone: "side", cell: x => <ServiceState of={x} /> },
  {
    title: t("Subscribers"),
    kind: "number",
    cell: x => {
      const count = subscribers.get(nameOf(x));
      return count === undefined ? "–" : number(count);
    },
  },
  {
    title: t("Last updated"),
    by: "changed",
    kind: "number",
    cell: x => (x.changedAt > 0 ? <When at={x.changedAt} /> : "–"),
  },
];

function ServiceState({ of: x }: { of: ServiceRow }) {
  if (!x.instances && x.foreignInstances)
    return <State kind="works">{phrase("{0} at other sites", number(x.foreignInstances))}</State>;
  if (!x.instances) return <State kind="fails">{t("no instances")}</State>;
  if (!x.unhealthy && !x.offline)
    return <State kind="works">{phrase("{0} available", number(x.instances))}</State>;
  return (
    <span class="row">
      {x.unhealthy > 0 && (
        <State kind="fails">
          {phrase("{0} of {1} unhealthy", number(x.unhealthy), number(x.instances))}
        </State>
      )}
      {x.offline > 0 && (
        <State kind="idle">
          {phrase("{0} of {1} offline", number(x.offline), number(x.instances))}
        </State>
      )}
      {x.protected && <State kind="warns">{t("protection threshold reached")}</State>}
    </span>
  );
}
