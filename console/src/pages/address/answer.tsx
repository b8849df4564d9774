/** What is at an address, in one or two sentences. */
import { ServiceLink, When } from "../../parts/basics";
import { Namespace } from "../../parts/namespace";
import { number, phrase, t } from "../../words/language";
import { Explanation } from "../services/answer";
import type { Instance, Why } from "../services/answers";
import { isLoss, newestFirst } from "../services/events";
import { joined } from "../services/joined";
import { serviceOf } from "../services/names";
import type { Client } from "./client";
import type { Greed } from "./greed";
import type { Entry } from "./people";

/** More services than this are only counted. */
const namesMax = 4;

export function AddressAnswer({
  why,
  client,
  greed,
  person,
}: {
  why: Why;
  client: Client;
  greed: Greed | undefined;
  /** The newest request from the address. */
  person: Entry | undefined;
}) {
  if (why.instances.length > 0) return <Running instances={why.instances} />;
  const last = newestFirst(why.history).find(x => x.what === "removed");
  if (last)
    return (
      <>
        <span class="fails strong">{t("No instances at this address.")}</span>{" "}
        {phrase("The last instance was removed {0}.", <When at={last.at} />)}{" "}
        {isLoss(last) ? phrase("Reason: {0}.", t(last.why)) : t("It was deregistered.")}
      </>
    );
  if (greed)
    return (
      <>
        {phrase(
          "No instances at this address, but it holds {0}. It is probably a proxy, or a client that doesn't reuse connections.",
          <span class="warns strong">
            {phrase("{0} of {1} HTTP connections", number(greed.use), number(greed.max))}
          </span>,
        )}
      </>
    );
  const app = client.connections[0]?.app;
  if (client.connections.length > 0 || client.configs.length > 0)
    return (
      <>
        {app
          ? phrase("No instances at this address. It is a client: {0}.", <strong>{app}</strong>)
          : t("No instances at this address. It is a client.")}
      </>
    );
  if (person)
    return (
      <>
        {phrase(
          "No instances at this address. {0} sends requests from here.",
          <strong>{person.user ?? t("An anonymous user")}</strong>,
        )}
      </>
    );
  return (
    <>
      {t(
        "No records for this address. Check the address and the namespace in the application's settings.",
      )}
    </>
  );
}

function Running({ instances }: { instances: Instance[] }) {
  const works = instances.filter(x => x.state === "available").length;
  const services = new Map(instances.map(x => [`${x.namespaceId}@@${x.service}`, serviceOf(x)]));
  const namespaces = new Set(instances.map(x => x.namespaceId));
  const links = [...services.values()]
    .slice(0, namesMax)
    .map(x => (
      <span key={`${x.namespace} ${x.group} ${x.name}`}>
        {namespaces.size > 1 ? (
          phrase("{0} in {1}", <ServiceLink {...x} />, <Namespace id={x.namespace} />)
        ) : (
          <ServiceLink {...x} />
        )}
      </span>
    ));
  const more = services.size - links.length;
  const odd = instances.find(x => x.state !== "available");
  return (
    <>
      {phrase("Runs {0}.", joined(more > 0 ? [...links, phrase("{0} more", number(more))] : links))}{" "}
      {works === instances.length ? (
        <span class="works strong">{t("It is receiving traffic.")}</span>
      ) : works === 0 ? (
        <span class="fails strong">{t("It is not receiving traffic.")}</span>
      ) : (
        phrase(
          "{0} of {1} instances available.",
          <span class="works strong">{number(works)}</span>,
          number(instances.length),
        )
      )}{" "}
      {odd && <Explanation of={odd} />}
    </>
  );
}
