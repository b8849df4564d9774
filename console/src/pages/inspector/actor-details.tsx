/** All that the selected actor says about itself. */
import { useLive } from "../../api/live";
import { toService } from "../../frame/place";
import { ButtonLink, When } from "../../parts/basics";
import { Refused } from "../../parts/waiting";
import { duration, number, sentence, t } from "../../words/language";
import { activityOf, hasBacklog, isInTrouble, shortName, titleOf, type Actor } from "./actor";
import { RestartButton } from "./actor-restart";

const entriesMax = 30;

/** Each kind has other details, so this shows any JSON. */
function Value({ of: x }: { of: unknown }) {
  if (typeof x === "string") return <>{x || "–"}</>;
  if (typeof x === "number" || typeof x === "boolean") return <>{String(x)}</>;
  const entries: [string, unknown][] = Object.entries(x ?? {});
  if (entries.length === 0) return <>–</>;
  return (
    <ul class={Array.isArray(x) ? "items" : undefined}>
      {entries.slice(0, entriesMax).map(([key, value]) => (
        <li key={key}>
          {!Array.isArray(x) && <span class="faint">{key}: </span>}
          <Value of={value} />
        </li>
      ))}
      {entries.length > entriesMax && (
        <li class="faint">{sentence("and {0} more", number(entries.length - entriesMax))}</li>
      )}
    </ul>
  );
}

const Facts = ({ of: x }: { of: Actor }) => (
  <dl class="facts">
    <dt>ID</dt>
    <dd>{x.id}</dd>
    {shortName(x.key) !== x.key && (
      <>
        <dt>{t("Full name")}</dt>
        <dd>{x.key}</dd>
      </>
    )}
    <dt>{t("Activity")}</dt>
    <dd class={isInTrouble(x) ? "fails strong" : undefined}>{activityOf(x) || "–"}</dd>
    {!isInTrouble(x) && (
      <>
        <dt>{t("Messages")}</dt>
        <dd>{number(x.messagesHandled)}</dd>
        <dt>{t("Queued")}</dt>
        <dd class={hasBacklog(x) ? "warns strong" : undefined}>{number(x.mailboxLength)}</dd>
        <dt>{t("Uptime")}</dt>
        <dd>{duration(x.ageMs)}</dd>
      </>
    )}
    {x.restarts > 0 && (
      <>
        <dt>{t("Restarts")}</dt>
        <dd>
          {number(x.restarts)}
          {x.lastFailureAt && (
            <>
              , {t("most recently")} <When at={x.lastFailureAt} />
            </>
          )}
          {x.state !== "restarting" && <p class="soft">{x.lastFailure}</p>}
        </dd>
      </>
    )}
  </dl>
);

export function ActorDetails({ actor, node }: { actor: Actor; node: string | undefined }) {
  const { answer, refusal } = useLive<Actor>(`nacre/admin/actors/${actor.id}`, { node });
  const [namespace, group, service] = actor.key.split("@@");
  return (
    <aside class="stack sticky actor long-name" aria-label={t("Selected actor")} tabIndex={0}>
      <h2>{titleOf(actor)}</h2>
      {refusal?.status === 404 ? (
        <p class="soft">{t("This actor has ended.")}</p>
      ) : refusal ? (
        <Refused refusal={refusal} />
      ) : (
        <Facts of={answer ?? actor} />
      )}
      <div class="row">
        {actor.kind === "service" && service && (
          <ButtonLink href={toService(namespace!, group!, service)}>{t("View service")}</ButtonLink>
        )}
        {!refusal && <RestartButton actor={answer ?? actor} node={node} />}
      </div>
      {answer?.details !== undefined && (
        <div class="values code">
          <Value of={answer.details} />
        </div>
      )}
    </aside>
  );
}
