/** The clients that are notified when the service changes. */
import { replaceQuery, type Place } from "../../frame/place";
import { AddressLink, NodeLink } from "../../parts/basics";
import { Pager, Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { phrase, t } from "../../words/language";
import { Delivery } from "./delivery";
import { useCalmRows, useFollowed } from "./hooks";
import { joined } from "./joined";
import { fieldsOf, known, type ServiceId } from "./names";
import { useTrace } from "./trace";

interface Subscriber {
  address: string;
  ip: string;
  port: number;
  agent: string;
  appName: string;
}

/** `v3/admin/ns/service/subscribers` */
interface Subscribers {
  totalCount: number;
  pageItems: Subscriber[];
  /** Nodes whose subscribers may be missing. */
  incomplete?: string[];
}

const pageSize = 100;

const keyOf = (x: Subscriber) => `${x.address} ${x.appName} ${x.agent}`;

export function SubscribersPart({ service, place }: { service: ServiceId; place: Place }) {
  const page = Math.max(1, Math.floor(Number(place.query.get("page"))) || 1);
  const list = useFollowed<Subscribers>("v3/admin/ns/service/subscribers", {
    ...fieldsOf(service),
    pageNo: page,
    pageSize,
  });
  const trace = useTrace(service, 1);
  const rows = useCalmRows(list.answer?.pageItems ?? [], keyOf, list.question);
  if (!list.answer || list.refusal) return <Waiting of={list} />;
  const { totalCount, incomplete = [] } = list.answer;
  return (
    <section class="stack" aria-label={t("Subscribers")}>
      {trace.answer ? <Delivery of={trace.answer} /> : <Waiting of={trace} />}
      {trace.answer?.subscribers.some(x => !x.current) && <h2>{t("All subscribers")}</h2>}
      {incomplete.length > 0 && (
        <p class="warns">
          {phrase(
            "Subscribers on {0} may be missing.",
            joined(incomplete.map(x => <NodeLink key={x} address={x} />)),
          )}
        </p>
      )}
      {totalCount === 0 ? (
        incomplete.length === 0 && <p>{t("No subscribers.")}</p>
      ) : (
        <>
          <Table
            label={t("Subscribers")}
            columns={[
              {
                title: t("Client"),
                cell: x => <AddressLink address={x.ip}>{x.address}</AddressLink>,
              },
              { title: t("Application"), cell: x => known(x.appName) },
              { title: t("SDK"), cell: x => known(x.agent) },
            ]}
            rows={rows}
            keyOf={keyOf}
          />
          <Pager
            offset={(page - 1) * pageSize}
            limit={pageSize}
            found={totalCount}
            onGo={offset => replaceQuery({ page: offset ? String(offset / pageSize + 1) : "" })}
          />
        </>
      )}
    </section>
  );
}
