/** What people have changed, newest first. */
import type { ComponentChildren } from "preact";
import { rolloutName } from "../../api/answers";
import { to } from "../../frame/place";
import { AddressLink, ConfigLink, ServiceLink, When } from "../../parts/basics";
import { Namespace } from "../../parts/namespace";
import { Sign } from "../../parts/signs";
import { clock, phrase, t } from "../../words/language";

export interface Change {
  at: number;
  /** `alice@10.0.0.5`, or only the address without a login. */
  by: string;
  kind: "service" | "configuration";
  what: string;
  namespaceId: string;
  groupName: string;
  name: string;
  instance?: string;
  reason?: string;
  until?: number | null;
  /** Number of the change in the history of a configuration. */
  change?: number;
  gray?: string;
}

export interface Changes {
  changes: Change[];
}

/** What somebody did with {0}, the service or configuration, and {1}, the instance. */
function deed(x: Change, thing: ComponentChildren, instance: ComponentChildren) {
  if (x.gray === rolloutName)
    return phrase(
      x.what === "removed" ? "ended a rollout of {0}" : "started a rollout of {0}",
      thing,
    );
  if (x.gray)
    return x.what === "removed"
      ? phrase("stopped a gray release of {0}", thing)
      : phrase("published a gray release of {0}", thing);
  switch (`${x.kind} ${x.what}`) {
    case "configuration published":
      return phrase("published {0}", thing);

    case "configuration created":
      return phrase("created {0}", thing);
    case "configuration removed":
      return phrase("deleted {0}", thing);
    case "service offline":
      return phrase("took {1} of {0} offline", thing, instance);
    case "service online":
      return phrase("put {1} of {0} online", thing, instance);
    case "service weight":
      return phrase("changed the weight of {1} of {0}", thing, instance);
    case "service metadata":
      return phrase("changed the metadata of {1} of {0}", thing, instance);
    case "service created":
      return phrase("created service {0}", thing);
    case "service deleted":
      return phrase("deleted service {0}", thing);
    default:
      return phrase("changed the settings of {0}", thing);
  }
}

/** Other namespaces are named, because the same names exist in several. */
const Where = ({ namespace }: { namespace: string }) => (
  <span class="soft">
    {" "}
    {phrase(
      "in {0}",
      <a href={to("services", "", { ns: namespace })}>
        <Namespace id={namespace} />
      </a>,
    )}
  </span>
);

function ChangeLine({ change: x }: { change: Change }) {
  const at = x.by.lastIndexOf("@"); // names from a provider can be e-mail addresses
  const [user, address] = [x.by.slice(0, Math.max(0, at)), x.by.slice(at + 1)];
  const thing =
    x.kind === "service" ? (
      <ServiceLink namespace={x.namespaceId} group={x.groupName} name={x.name} />
    ) : (
      <ConfigLink namespace={x.namespaceId} group={x.groupName} dataId={x.name} />
    );
  return (
    <li>
      <When at={x.at} />
      <Sign kind="person" />
      <span>
        {user ? <span class="strong">{user}</span> : <AddressLink address={address} />}{" "}
        {deed(x, thing, x.instance && <AddressLink address={x.instance} />)}
        <Where namespace={x.namespaceId} />
        {x.until ? ` ${t("until")} ${clock(x.until)}` : ""}
        {x.reason && <span class="soft">: {x.reason}</span>}
      </span>
    </li>
  );
}

export const ChangeList = ({ changes }: { changes: Change[] }) =>
  changes.length > 0 ? (
    <ol class="events">
      {changes.map(x => (
        <ChangeLine key={`${x.at} ${x.what} ${x.name} ${x.instance ?? x.gray ?? ""}`} change={x} />
      ))}
    </ol>
  ) : (
    <p class="soft">{t("No changes yet.")}</p>
  );
