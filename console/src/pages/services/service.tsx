/** One service: who gets which instances, and why. */
import { useLive } from "../../api/live";
import { namespaceOf, to, toService, ungrouped, type Place } from "../../frame/place";
import { Head, optionsFor, quoted, Tabs, Terminal } from "../../parts/basics";
import { Namespace, namespaceName } from "../../parts/namespace";
import { MissingPage, Waiting } from "../../parts/waiting";
import { plural, sentence, t } from "../../words/language";
import { TracePart } from "../inspector/changes";
import { ServiceAnswer } from "./answer";
import type { ServiceRows, Why } from "./answers";
import { Events } from "./events";
import { HostName } from "./host-name";
import { InstancesPart } from "./instances";
import { fullName, type ServiceId } from "./names";
import { NodesPart } from "./nodes";
import { OtherSites } from "./other-sites";
import { SettingsPart } from "./settings/part";
import { subscriberCount, type SubscriberCounts } from "./subscriber-counts";
import { SubscribersPart } from "./subscribers";

const parts = ["instances", "history", "trace", "subscribers", "nodes", "settings"] as const;
type Part = (typeof parts)[number];

/** The command that shows the same as a part. */
const commands: Record<Part, string> = {
  instances: "instances",
  history: "why",
  trace: "trace",
  subscribers: "subscribers",
  nodes: "diff",
  settings: "why",
};

export function ServicePage({ place }: { place: Place }) {
  const namespace = namespaceOf(place);
  const service: ServiceId = { namespace, ...ungrouped(place.name) };
  const part = parts.find(x => x === place.query.get("tab")) ?? "instances";
  const why = useLive<Why>("nacre/admin/why", {
    service: fullName(service),
    namespaceId: namespace,
  });

  const counted = useCounted(service, why.answer);
  const subscribers = useSubscriberCount(service);
  const options = optionsFor(namespace, service.group);
  if (why.refusal?.status === 404)
    return (
      <MissingPage
        answer={sentence(
          "Service {0} doesn't exist in {1}.",
          `“${service.name}”`,
          namespaceName(namespace),
        )}
        command={`nacre why ${quoted(service.name)}${options}`}
      />
    );
  const crumbs = [<a href={to("services", "", { ns: namespace })}>{t("Services")}</a>];
  return (
    <>
      <Head
        crumbs={[...crumbs, <Namespace id={namespace} />, service.group]}
        title={service.name}
        answer={why.answer && !why.refusal && <ServiceAnswer why={why.answer} counted={counted} />}
      />
      <HostName of={why.answer?.services[0]} />
      <Tabs
        tabs={[
          { id: "instances", title: t("Instances"), count: why.answer?.found },
          { id: "history", title: t("History|service") },
          { id: "trace", title: t("Trace") },
          { id: "subscribers", title: t("Subscribers"), count: subscribers },
          { id: "nodes", title: t("Nodes") },
          { id: "settings", title: t("Settings") },
        ]}
        current={part}
        href={tab => toService(namespace, service.group, service.name, tab)}
      />
      {why.answer && !why.refusal ? (
        <ServicePart part={part} service={service} why={why.answer} place={place} />
      ) : (
        <Waiting of={why} />
      )}
      <Terminal commands={[`nacre ${commands[part]} ${quoted(service.name)}${options}`]} />
    </>
  );
}

function ServicePart({
  part,
  service,
  why,
  place,
}: {
  part: Part;
  service: ServiceId;
  why: Why;
  place: Place;
}) {
  switch (part) {
    case "instances":
      return (
        <>
          <InstancesPart service={service} why={why} />
          {why.services[0]?.sites && <OtherSites of={why.services[0].sites} />}
        </>
      );
    case "history":
      return <HistoryPart why={why} />;
    case "trace":
      return <TracePart service={service} />;
    case "subscribers":
      return <SubscribersPart service={service} place={place} />;
    case "nodes":
      return <NodesPart service={service} why={why} />;
    case "settings":
      return <SettingsPart service={service} why={why} />;
  }
}

function HistoryPart({ why: { history, missingNodes } }: { why: Why }) {
  return (
    <section class="stack" aria-label={t("History|service")}>
      <p class="soft">
        {t("Recent events from all nodes, newest first.")}{" "}
        {missingNodes.length > 0 &&
          sentence(
            "Events from {0} are missing.",
            missingNodes.length === 1 ? missingNodes[0]!.node : plural(missingNodes.length, "node"),
          )}
      </p>
      {history.length > 0 ? <Events events={history} /> : <p>{t("No recent events.")}</p>}
    </section>
  );
}

/** How many instances of a service work that is too large for `why`, which lists only a part. */
function useCounted(service: ServiceId, why: Why | undefined) {
  const isCut = !!why && why.found > why.instances.length;
  const { answer } = useLive<ServiceRows>(isCut ? "nacre/admin/services" : undefined, {
    namespaceId: service.namespace,
    text: service.name,
    sort: "instances",
    descending: true,
    limit: 100,
  });
  const row = answer?.services.find(x => x.name === service.name && x.groupName === service.group);
  return row && { all: row.instances, works: row.instances - row.unhealthy - row.offline };
}

/** The subscribers of all nodes together. */
function useSubscriberCount(service: ServiceId): number | undefined {
  const { answer } = useLive<SubscriberCounts>("nacre/admin/services/subscribers", {
    service: fullName(service),
    namespaceId: service.namespace,
    node: "all",
  });
  return subscriberCount(answer);
}
