/** What applications and colleagues wait for: services that are down, reviews and rollouts. */
import { answersOf, type AllNodes } from "../../api/node";
import { to, toConfig } from "../../frame/place";
import { ButtonLink, Name, Notice, ServiceLink, When } from "../../parts/basics";
import { Namespace } from "../../parts/namespace";
import { Sign } from "../../parts/signs";
import { phrase, plural, sentence, t } from "../../words/language";
import type { Rollout } from "../configurations/rollouts";
import type { DraftRow } from "../review/model";

/** `nacre/admin/services/unavailable` */
export interface Outages {
  found: number;
  services: {
    namespaceId: string;
    groupName: string;
    name: string;
    unhealthy: number;
    offline: number;
  }[];
}

const keyOf = (x: Outages["services"][number]) => `${x.namespaceId} ${x.groupName} ${x.name}`;

/** Each node only knows its own subscribers, so the nodes list different services. */
export function outagesOf(all: AllNodes<Outages> | undefined): Outages {
  const lists = answersOf(all).map(x => x.answer);
  const byKey = new Map(lists.flatMap(x => x.services).map(x => [keyOf(x), x]));
  return {
    found: Math.max(byKey.size, ...lists.map(x => x.found)),
    services: [...byKey.values()].slice(0, 5),
  };
}

function causeOf({ unhealthy, offline }: Outages["services"][number]): string {
  if (unhealthy + offline === 0) return t("No instances are registered.");
  return sentence("{0} unhealthy, {1} offline.", unhealthy, offline);
}

export const OutageNotices = ({ of: { found, services } }: { of: Outages }) => (
  <>
    {services.map(x => (
      <Notice
        key={keyOf(x)}
        kind="fails"
        title={phrase(
          "No healthy instances: {0} in {1}",
          <ServiceLink namespace={x.namespaceId} group={x.groupName} name={x.name} />,
          <Namespace id={x.namespaceId} />,
        )}
        text={causeOf(x)}
      />
    ))}
    {found > services.length && (
      <p class="soft">{phrase("and {0}", plural(found - services.length, "more service"))}</p>
    )}
  </>
);

export const RolloutList = ({ rollouts }: { rollouts: Rollout[] }) => (
  <ol class="events">
    {rollouts.map(x => (
      <li key={x.id}>
        <When at={x.startedAt} />
        <Sign kind="person" />
        <span>
          <a href={toConfig(x.namespaceId, x.groupName, x.dataId, "gray")}>
            <Name text={x.dataId} />
          </a>{" "}
          <span class="soft">
            {phrase(
              "in {0}, for {1}",
              <Namespace id={x.namespaceId} />,
              x.addresses.includes("*")
                ? t("all addresses")
                : plural(x.addresses.length, "address", "addresses"),
            )}
          </span>
        </span>
      </li>
    ))}
  </ol>
);

/** One line for each namespace. */
export const ReviewNotices = ({ drafts }: { drafts: DraftRow[] }) => (
  <>
    {[...new Set(drafts.map(x => x.namespaceId))].map(ns => (
      <Notice
        key={ns}
        kind="warns"
        title={phrase(
          "Awaiting review in {0}: {1}",
          <Namespace id={ns} />,
          plural(drafts.filter(x => x.namespaceId === ns).length, "draft"),
        )}
        action={
          <ButtonLink kind="tiny" href={to("drafts", "", { ns })}>
            {t("View")}
          </ButtonLink>
        }
      />
    ))}
  </>
);
