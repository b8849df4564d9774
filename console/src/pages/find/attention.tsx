/** What applications and colleagues wait for: services that are down, and reviews. */
import { to } from "../../frame/place";
import { ButtonLink, Notice, ServiceLink } from "../../parts/basics";
import { Namespace } from "../../parts/namespace";
import { phrase, plural, sentence, t } from "../../words/language";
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

function causeOf({ unhealthy, offline }: Outages["services"][number]): string {
  if (unhealthy + offline === 0) return t("No instances are registered.");
  return sentence("{0} unhealthy, {1} offline.", unhealthy, offline);
}

export const OutageNotices = ({ of: { found, services } }: { of: Outages }) => (
  <>
    {services.map(x => (
      <Notice
        key={`${x.namespaceId} ${x.groupName} ${x.name}`}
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
