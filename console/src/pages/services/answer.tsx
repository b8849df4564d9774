/** What is the matter with a service or an instance, in sentences. */
import type { ComponentChildren } from "preact";
import { AddressLink, When } from "../../parts/basics";
import { clock, number, phrase, plural, t } from "../../words/language";
import type { Happening, Instance, OverridePart, Why } from "./answers";
import { isLoss, newestFirst } from "./events";
import { addressOf, ipOf, partsOf, personOf } from "./names";
import { UsedSites } from "./other-sites";

const day = 86_400_000;

/** More exceptions than this are only counted. */
const explainedMax = 2;

/** A sentence with the end, the reason and the author of a change, as far as they are known. */
const aboutChange = (subject: ComponentChildren, what: ComponentChildren, x: OverridePart) =>
  phrase(
    x.until
      ? x.reason
        ? "{0} {1} until {2}: {3}, by {4}."
        : "{0} {1} until {2}, by {4}."
      : x.reason
        ? "{0} {1}: {3}, by {4}."
        : "{0} {1}, by {4}.",
    subject,
    what,
    x.until && clock(x.until),
    x.reason,
    personOf(x.setBy),
  );

/** Why callers don't get an instance. */
export function Explanation({ of: x }: { of: Instance }) {
  const subject = <AddressLink address={partsOf(x.instance).ip} />;
  const parts = x.override?.parts ?? [];
  const offline = parts.filter(y => y.part === "offline");
  const causes =
    offline.length > 0 || x.state !== "unweighted" ? offline : parts.filter(y => y.weight === 0);
  const state = offline.length > 0 ? t("is offline") : t("has weight 0");
  if (causes.length > 0)
    return causes.map((y, i) => [
      i > 0 && " ",
      aboutChange(subject, <span class="person strong">{state}</span>, y),
    ]);
  const [kind, what, why] =
    x.state === "unhealthy"
      ? ["fails", t("is unhealthy"), x.why]
      : x.state === "offline"
        ? ["idle", t("is offline"), "the client registered it like this"]
        : ["idle", t("has weight 0"), "the client registered it like this"];
  return (
    <>{phrase("{0} {1}: {2}.", subject, <span class={`${kind} strong`}>{what}</span>, t(why))}</>
  );
}

/** "3 are offline and 5 are unhealthy." */
function Exceptions({ of: instances }: { of: Instance[] }) {
  if (instances.length <= explainedMax)
    return (
      <>
        {instances.map(x => (
          <span key={x.instance}>
            <Explanation of={x} />{" "}
          </span>
        ))}
      </>
    );
  const count = (state: Instance["state"]) => instances.filter(x => x.state === state).length;
  const [unhealthy, offline, unweighted] = [
    count("unhealthy"),
    count("offline"),
    count("unweighted"),
  ];
  return (
    <>
      {unhealthy > 0 && (
        <>
          <span class="fails strong">{phrase("{0} unhealthy.", number(unhealthy))}</span>{" "}
        </>
      )}
      {offline > 0 && (
        <>
          <span class="idle strong">{phrase("{0} offline.", number(offline))}</span>{" "}
        </>
      )}
      {unweighted > 0 && phrase("{0} with weight 0.", number(unweighted))}
    </>
  );
}

/** The instances that went, and are not back: the last one first. */
export function goneOf({ instances, history }: Pick<Why, "instances" | "history">): Happening[] {
  const present = new Set(instances.map(x => `${x.service} ${addressOf(x)}`));
  const seen = new Set<string>();
  return newestFirst(history)
    .filter(x => x.what === "removed" || x.what === "registered")
    .flatMap(x => x.instances.map(address => ({ ...x, instances: [address] })))
    .filter(x => {
      const key = `${x.service} ${x.instances[0]!}`;
      const isNew = !seen.has(key) && !present.has(key);
      seen.add(key);
      return isNew && x.what === "removed";
    });
}

function HowMany({ works, all }: { works: number; all: number }) {
  if (all === 0) return <span class="fails strong">{t("No instances are registered.")}</span>;
  const kind = works > 0 ? "works strong" : "fails strong";
  if (all === 1)
    return phrase(
      works ? "{0} is available." : "{0} is not available.",
      <span class={kind}>{t("The only instance")}</span>,
    );
  if (works === all)
    return phrase(
      "{0} are available.",
      <span class={kind}>{phrase("All {0}", plural(all, "instance"))}</span>,
    );
  return phrase(
    works === 1 ? "{0} is available." : "{0} are available.",
    <span class={kind}>
      {works === 0
        ? phrase("0 of {0}", plural(all, "instance"))
        : phrase("{0} of {1}", number(works), plural(all, "instance"))}
    </span>,
  );
}

/** @param counted the numbers of a service that is too large for `why` */
export function ServiceAnswer({
  why,
  counted,
}: {
  why: Why;
  counted?: { works: number; all: number } | undefined;
}) {
  const { instances } = why;
  const sites = why.services[0]?.sites;
  const absent = instances.filter(x => x.state !== "available");
  const isProtected = instances.some(x => x.consumers?.healthy && !x.reported.healthy);
  const lost = goneOf(why).find(
    x => isLoss(x) && (instances.length === 0 || x.at > Date.now() - day),
  );
  return (
    <>
      {sites && why.found === 0 ? (
        t("No instances are registered at this site.")
      ) : (
        <HowMany
          works={counted?.works ?? instances.length - absent.length}
          all={counted?.all ?? why.found}
        />
      )}{" "}
      {sites && <UsedSites of={sites} />}
      {!counted && <Exceptions of={absent} />}
      {isProtected && (
        <>
          <span class="warns strong">
            {t("The protection threshold is reached, so consumers also get unhealthy instances.")}
          </span>{" "}
        </>
      )}
      {lost &&
        phrase(
          "{0} {1} {2}: {3}.",
          <AddressLink address={ipOf(lost.instances[0]!)} />,
          <span class="fails strong">{t("disappeared")}</span>,
          <When at={lost.at} />,
          t(lost.why),
        )}
    </>
  );
}
