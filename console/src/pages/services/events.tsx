/** What happened to services, as a list. */
import { AddressLink, ServiceLink, When, WithLinks, type Kind } from "../../parts/basics";
import { Namespace } from "../../parts/namespace";
import { Sign } from "../../parts/signs";
import { phrase, plural, t } from "../../words/language";
import type { Happening } from "./answers";
import { personOf, serviceOf } from "./names";

const byPeople = [
  "offline",
  "online",
  "weight",
  "metadata",
  "service created",
  "service removed",
  "service settings",
  "cluster settings",
];

/** Whether a person made the change, and not an application or a node. */
export const isByPerson = (x: Happening): boolean =>
  !!x.by && x.why === "request" && byPeople.includes(x.what);

/** Whether an instance went without being asked to. */
export const isLoss = (x: Happening): boolean => x.what === "removed" && x.why !== "request";

export function kindOf(x: Happening): Kind {
  if (isByPerson(x)) return "person";
  if (isLoss(x) || x.what === "unhealthy") return "fails";
  if (x.what === "removed" || x.what === "offline" || x.what === "unsubscribed") return "idle";
  return "works";
}

export function wordOf(what: string): string {
  switch (what) {
    case "offline":
      return t("taken offline");
    case "online":
      return t("put online");
    case "weight":
      return t("weight changed");
    case "metadata":
      return t("metadata changed");
    case "service created":
      return t("service created");
    case "service removed":
      return t("service deleted");
    case "service settings":
      return t("settings changed");
    case "cluster settings":
      return t("health check changed");
    case "site used":
      return t("is used by consumers");
    case "site unused":
      return t("is no longer used by consumers");
    default:
      return t(what); // a word of the node
  }
}

/** The addresses that an event is about. Subscriptions over gRPC only have the client's id. */
function addressesOf(x: Happening): string[] {
  if (x.instances.length > 0) return x.instances;
  const ip = /^\d+_(.+)_\d+$/.exec(x.client)?.[1];
  return ip ? [ip] : [];
}

const shownAddresses = 3;

/** Events of many clients that happen together, such as the start of an application. */
const crowds = ["subscribed", "unsubscribed"];
const togetherMs = 60_000;

const isSame = (a: Happening, b: Happening): boolean =>
  a.what === b.what && a.why === b.why && a.by === b.by && a.service === b.service;

/** An event, or several equal ones of different clients. */
interface Line {
  event: Happening;
  addresses: string[];
}

function linesOf(events: readonly Happening[]): Line[] {
  const lines: Line[] = [];
  for (const event of events) {
    const { event: last, addresses } = lines.at(-1) ?? {};
    if (
      last &&
      crowds.includes(event.what) &&
      isSame(event, last) &&
      last.at - event.at < togetherMs
    )
      addresses!.push(...addressesOf(event));
    else lines.push({ event, addresses: addressesOf(event) });
  }
  return lines.map(x => ({ ...x, addresses: [...new Set(x.addresses)] }));
}

function Event({ of: { event: x, addresses }, withService }: { of: Line; withService: boolean }) {
  const service = serviceOf(x);
  const more = addresses.length - shownAddresses;
  return (
    <li>
      <When at={x.at} />
      <Sign kind={kindOf(x)} />
      <span>
        {withService && (
          <>
            <ServiceLink {...service} />{" "}
            <span class="faint">
              <Namespace id={service.namespace} />
            </span>{" "}
          </>
        )}
        {addresses.slice(0, shownAddresses).map(y => (
          <span key={y}>
            {x.why === "sites" ? phrase("Site {0}", y) : <AddressLink address={y} />}{" "}
          </span>
        ))}
        {more > 0 && <>{phrase("and {0}", plural(more, "other address", "other addresses"))} </>}
        <span class="strong">{wordOf(x.what)}</span>
        {x.why !== "request" && x.why !== "sites" && <span class="soft">: {t(x.why)}</span>}
        {x.by && (
          <span class="soft">
            {" "}
            {x.why === "request"
              ? phrase("by {0}", isByPerson(x) ? personOf(x.by) : <WithLinks text={x.by} />)
              : phrase("(reported by {0})", <WithLinks text={x.by} />)}
          </span>
        )}
      </span>
    </li>
  );
}

/** Reversed first, because a node lists the events of one millisecond from old to new. */
export const newestFirst = (events: readonly Happening[]): Happening[] =>
  [...events].reverse().sort((a, b) => b.at - a.at);

/** @param withService for events of several services */
export const Events = ({
  events,
  withService = false,
}: {
  events: readonly Happening[];
  withService?: boolean;
}) => (
  <ol class="events">
    {linesOf(newestFirst(events)).map((x, i) => (
      <Event
        key={`${x.event.at}${x.event.what}${x.event.client}${i}`}
        of={x}
        withService={withService}
      />
    ))}
  </ol>
);
