/** What does this site have of other ones, and how old is it? */
import { useLive } from "../../api/live";
import type { Page } from "../../frame/frame";
import { Head, NodeLink, Notice, Section, Terminal, When } from "../../parts/basics";
import { Namespace } from "../../parts/namespace";
import { age, leftOutCount, SiteState, type LeftOut, type StateOfSite } from "../../parts/sites";
import { Table, type Column } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, phrase, plural, sentence, t } from "../../words/language";

/** The lists of a site, or a mirror, on the node with the worst copy. */
interface Copy {
  name: string;
  state: StateOfSite;
  ageMs: number;
  problem: string;
  node: string;
}

interface Evacuation {
  reason: string;
  by: string;
  since: number;
}

interface Site extends Copy {
  services: number;
  instances: number;
  usedBy: number;
  leftOut: LeftOut;
  follows: string[];
  evacuation: Evacuation | null;
}

interface Group {
  namespaceId: string;
  groupName: string;
  home: string;
}

interface Mirror extends Copy, Group {
  configurations: number;
  different: number;
}

interface Rule {
  namespaceId: string;
  groupName: string;
  serviceName: string;
  min: string;
}

interface Sites {
  evacuation: Evacuation | null;
  sites: Site[];
  mirrors: Mirror[];
  secondHomes: Group[];
  minimums: Rule[];
}

const ageColumns = (): Column<Copy>[] => [
  { title: t("State"), phone: "side", cell: x => <SiteState state={x.state} /> },
  { title: t("Age"), kind: "number", cell: x => age(x.ageMs) },
];

const problemColumn = (all: Copy[]): Column<Copy> | false =>
  all.some(x => x.problem) && {
    title: t("Problem"),
    phone: "whole",
    cell: x =>
      x.problem && (
        <>
          {x.problem}{" "}
          <span class="soft">{phrase("(seen by {0})", <NodeLink address={x.node} />)}</span>
        </>
      ),
  };

const Followed = ({ sites }: { sites: Site[] }) => (
  <Section title={t("Followed sites")}>
    <Table<Site>
      label={t("Followed sites")}
      rows={sites}
      keyOf={x => `${sites.indexOf(x)} ${x.name}`}
      columns={[
        { title: t("Site"), cell: x => <span class="strong">{x.name}</span> },
        ...ageColumns(),
        { title: t("Follows"), cell: x => <div class="long-name">{x.follows.join(", ")}</div> },
        { title: t("Services"), kind: "number", cell: x => number(x.services) },
        { title: t("Instances"), kind: "number", cell: x => number(x.instances) },
        { title: t("Left out"), kind: "number", cell: x => number(leftOutCount(x.leftOut)) },
        { title: t("Used by"), kind: "number", cell: x => plural(x.usedBy, "service") },
        problemColumn(sites),
      ]}
    />
  </Section>
);

const Mirrors = ({ mirrors }: { mirrors: Mirror[] }) => (
  <Section title={t("Mirrored groups")}>
    <Table<Mirror>
      label={t("Mirrored groups")}
      rows={mirrors}
      keyOf={x => x.name}
      columns={[
        {
          title: t("Group"),
          cell: x => (
            <span class="strong">{x.groupName === "*" ? t("All groups") : x.groupName}</span>
          ),
        },
        ...ageColumns(),
        { title: t("Namespace"), cell: x => <Namespace id={x.namespaceId} /> },
        { title: t("Home"), cell: x => x.home },
        { title: t("Configurations"), kind: "number", cell: x => number(x.configurations) },
        { title: t("Not copied yet"), kind: "number", cell: x => number(x.different) },
        problemColumn(mirrors),
      ]}
    />
  </Section>
);

const Rules = ({ rules }: { rules: Rule[] }) => (
  <Section title={t("When consumers get other sites")}>
    <Table
      label={t("When consumers get other sites")}
      rows={rules}
      keyOf={x => `${x.namespaceId} ${x.groupName} ${x.serviceName}`}
      columns={[
        {
          title: t("Service"),
          cell: x => (
            <div class="long-name">
              {x.serviceName
                ? `${x.groupName}@@${x.serviceName}`.replace(/^DEFAULT_GROUP@@/, "")
                : t("All services")}
            </div>
          ),
        },
        { title: t("Namespace"), cell: x => <Namespace id={x.namespaceId} /> },
        { title: t("Minimum instances"), kind: "number", cell: x => x.min },
      ]}
    />
  </Section>
);

const Evacuated = ({ title, of: x }: { title: string; of: Evacuation | null }) =>
  x && (
    <Notice
      kind="warns"
      title={x.reason ? `${title}: ${x.reason}` : title}
      text={phrase("Started by {0} {1}.", x.by, <When at={x.since} />)}
    />
  );

const Warnings = ({ of: { evacuation, sites, secondHomes } }: { of: Sites }) => (
  <div class="notices">
    <Evacuated title={t("This site is evacuated")} of={evacuation} />
    {sites.map(x => (
      <Evacuated key={x.name} title={sentence("{0} is evacuated", x.name)} of={x.evacuation} />
    ))}
    {secondHomes.map(x => (
      <Notice
        key={`${x.namespaceId} ${x.groupName}`}
        kind="warns"
        title={sentence(
          "{0} may still accept changes for {1}",
          x.home,
          `${x.namespaceId}/${x.groupName}`,
        )}
        text={t("The home is here now. Make the group a mirror there, with nacre sites home.")}
      />
    ))}
  </div>
);

function summaryOf({ sites, mirrors }: Sites) {
  if (sites.length === 0)
    return t("Join data centres to share services and configurations. Each keeps working alone.");
  if ([...sites, ...mirrors].some(x => x.state === "stale"))
    return <span class="fails strong">{t("Some data from other sites is stale.")}</span>;
  return mirrors.some(x => x.state === "loading") ? (
    <span class="warns strong">{t("Some mirrors are not complete yet.")}</span>
  ) : (
    <span class="works strong">{t("No data from other sites is stale.")}</span>
  );
}

export const SitesPage: Page = () => {
  const known = useLive<Sites>("nacre/admin/sites");
  const x = known.answer;
  return (
    <>
      <Head title={t("Sites")} answer={x && summaryOf(x)} />
      {x ? <Warnings of={x} /> : <Waiting of={known} />}
      {x && x.sites.length > 0 && <Followed sites={x.sites} />}
      {x && x.mirrors.length > 0 && <Mirrors mirrors={x.mirrors} />}
      {x && x.minimums.length > 0 && <Rules rules={x.minimums} />}
      <Terminal commands={[x?.sites.length === 0 ? "nacre sites add --help" : "nacre sites"]} />
    </>
  );
};
