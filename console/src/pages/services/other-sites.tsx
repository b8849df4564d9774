/** The instances that other sites have of a service. */
import { Section } from "../../parts/basics";
import { leftOutCount, SiteState } from "../../parts/sites";
import { Pager, Table, useOffset } from "../../parts/table";
import { number, phrase, plural, sentence, t } from "../../words/language";
import type { ServiceSites } from "./answers";

const pageSize = 100;

/** A sentence for each site whose instances consumers get. */
export const UsedSites = ({ of: sites }: { of: ServiceSites }) => (
  <>
    {sites.hidesOwnInstances && (
      <>
        <span class="warns strong">
          {sites.keptClusters.length
            ? t("This site is evacuated, so consumers only get its clusters that other sites lack.")
            : t("This site is evacuated, so consumers don't get its instances.")}
        </span>{" "}
      </>
    )}
    {sites.others
      .filter(x => x.used)
      .map(x => (
        <span key={x.name}>
          {phrase(
            "Consumers get {0} from {1}.",
            <span class="works strong">
              {plural(x.instances.filter(one => one.used).length, "instance")}
            </span>,
            x.name,
          )}{" "}
        </span>
      ))}
  </>
);

export function OtherSites({ of: sites }: { of: ServiceSites }) {
  const rows = sites.others.flatMap(site => site.instances.map(x => ({ ...x, site })));
  const [offset, go] = useOffset(rows.length);
  return (
    <Section title={t("At other sites")}>
      <p class="soft">
        {sites.needed === 0
          ? t("Consumers never get other sites, because min is 0.")
          : sentence(
              "Consumers get other sites while this one has fewer than {0} (min: {1}).",
              plural(sites.needed, "usable instance"),
              sites.min,
            )}
      </p>
      {rows.length > 0 && (
        <Table
          label={t("At other sites")}
          rows={rows.slice(offset, offset + pageSize)}
          keyOf={x => `${x.site.name} ${x.ip} ${x.port} ${x.clusterName}`}
          kindOf={x => (x.used ? undefined : "gone")}
          columns={[
            { title: t("Instance"), cell: x => <code>{`${x.ip}:${x.port}`}</code> },
            { title: t("Site"), cell: x => x.site.name },
            { title: t("Site status"), cell: x => <SiteState state={x.site.state} /> },
            { title: t("Weight"), kind: "number", cell: x => String(x.weight) },
            {
              title: t("Returned to consumers"),
              phone: "side",
              cell: x => (x.used ? t("yes") : t("no")),
            },
          ]}
        />
      )}
      {rows.length > pageSize && (
        <Pager offset={offset} limit={pageSize} found={rows.length} onGo={go} />
      )}
      {sites.others
        .filter(x => leftOutCount(x.leftOut) > 0)
        .map(x => (
          <p key={x.name} class="soft">
            {sentence(
              "Instances of {0} that are left out: {1}. nacre why shows the reason.",
              x.name,
              number(leftOutCount(x.leftOut)),
            )}
          </p>
        ))}
    </Section>
  );
}
