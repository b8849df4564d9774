/** The services of a namespace, those with a problem first. */
import { useEffect, useState } from "preact/hooks";
import { useMe } from "../../api/me";
import { namespaceOf, replaceQuery, to, type Place } from "../../frame/place";
import { Act } from "../../parts/act";
import { ButtonLink, Choice, Head, optionsFor, Terminal } from "../../parts/basics";
import { openDialog } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { Waiting } from "../../parts/waiting";
import { phrase, plural, t } from "../../words/language";
import type { ServiceRows, Totals } from "./answers";
import { useFollowed, useSettled } from "./hooks";
import { joined } from "./joined";
import { ServiceTable } from "./list-table";
import { mayCreateSome } from "./rights";
import { CreateService } from "./settings/create";
import { limit, orders, wishOf } from "./wish";

export function ServiceList({ place }: { place: Place }) {
  const me = useMe();
  const namespace = namespaceOf(place);
  const name = namespaceName(namespace);
  const { isDown, ...wish } = wishOf(place);
  const list = useFollowed<ServiceRows>("nacre/admin/services", {
    namespaceId: namespace,
    ...wish,
    text: wish.text || undefined,
    descending: isDown !== orders[wish.sort],
    limit,
  });
  const totals = list.answer?.totals;
  return (
    <>
      <Head
        title={t("Services")}
        answer={totals && !!totals.services && answerOf(totals, name)}
        actions={
          mayCreateSome(me, namespace) && (
            <Act onClick={() => openDialog(<CreateService namespace={namespace} />)}>
              {t("Create service…")}
            </Act>
          )
        }
      />
      {!list.answer || list.refusal ? (
        <Waiting of={list} />
      ) : totals?.services ? (
        <div class="stack">
          <Filters text={wish.text} only={wish.only} />
          <ServiceTable
            namespace={namespace}
            name={name}
            wish={{ ...wish, isDown }}
            answer={list.answer}
            question={list.question}
          />
        </div>
      ) : (
        <NoServices />
      )}
      <Terminal
        commands={[
          `nacre services${optionsFor(namespace)}`,
          `nacre services --unhealthy${optionsFor(namespace)}`,
        ]}
      />
    </>
  );
}

const NoServices = () => (
  <div class="blank">
    <p class="answer">{t("No services in this namespace.")}</p>
    <p class="soft">
      {t(
        "Applications register automatically. If one is missing, check the namespace in its settings.",
      )}
    </p>
    <ButtonLink href={to("")}>{t("Search all namespaces")}</ButtonLink>
  </div>
);

function answerOf(x: Totals, namespace: string) {
  const problems = [
    x.unhealthy > 0 && (
      <span class="fails strong">
        {phrase(
          x.unhealthy === 1 ? "{0} is unhealthy" : "{0} are unhealthy",
          plural(x.unhealthy, "instance"),
        )}
      </span>
    ),
    x.offline > 0 && (
      <span class="idle strong">
        {phrase(
          x.offline === 1 ? "{0} is offline" : "{0} are offline",
          plural(x.offline, "instance"),
        )}
      </span>
    ),
    x.empty > 0 &&
      phrase(
        x.empty === 1 ? "{0} has no instances" : "{0} have no instances",
        plural(x.empty, "service"),
      ),
  ].filter(Boolean);
  return [
    phrase("{0} in {1}.", plural(x.services, "service"), namespace),
    " ",
    problems.length > 0 ? (
      phrase("{0}.", joined(problems))
    ) : (
      <span class="works strong">{t("All instances are healthy.")}</span>
    ),
  ];
}

function Filters({ text, only }: { text: string; only: "problems" | undefined }) {
  const [typed, type] = useState(text);
  const settled = useSettled(typed);
  useEffect(() => type(text), [text]);
  useEffect(() => {
    if (settled !== text && settled === typed) replaceQuery({ text: settled, offset: undefined });
    // Only typing changes the address. A change of the address itself must not be undone.
  }, [settled]);
  return (
    <div class="row filters">
      <input
        class="field"
        type="search"
        placeholder={t("Filter by name or group")}
        aria-label={t("Filter by name or group")}
        value={typed}
        onInput={e => type(e.currentTarget.value)}
      />
      <Choice
        legend={t("Show")}
        hideLegend
        options={[
          ["all", t("All")],
          ["problems", t("With problems")],
        ]}
        value={only ?? "all"}
        onChange={x => replaceQuery({ only: x === "all" ? undefined : x, offset: undefined })}
      />
    </div>
  );
}
