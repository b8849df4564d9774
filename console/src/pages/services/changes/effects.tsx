/** What a change would do, as the node predicts it. */
import { useEffect, useState } from "preact/hooks";
import { useLive } from "../../../api/live";
import { change } from "../../../api/node";
import { classes, State } from "../../../parts/basics";
import { number, phrase, plural, sentence, t } from "../../../words/language";
import type { Instance } from "../answers";
import { useSettled } from "../hooks";
import { fullName, keyOf, serviceOf, type ServiceId } from "../names";
import { subscriberCount, type SubscriberCounts } from "../subscriber-counts";
import {
  methodOf,
  overridesPath,
  requestOf,
  together,
  type Answer,
  type Effect,
  type Wish,
} from "./overrides";
import { isEverywhere, targetsOf, type Chosen, type Subject } from "./subject";

export interface Preview {
  effects?: Effect[];
  complaint?: string;
}

async function predict(subject: Subject, wish: Wish): Promise<Effect[]> {
  const answers = [];
  for (const x of targetsOf(subject, wish))
    answers.push(
      await change<Answer>(methodOf(wish), overridesPath, { ...requestOf(x, wish), preview: true }),
    );
  return together(answers);
}

/**
 * Asks the node for the effect, and again after each change of the wish.
 * @param wish `null` while a field has no valid value
 */
export function usePreview(subject: Subject, wish: Wish | null) {
  const [preview, set] = useState<Preview>({});
  const settled = useSettled(JSON.stringify(wish));
  useEffect(() => {
    if (settled === "null") return;
    let isOver = false;
    predict(subject, JSON.parse(settled) as Wish).then(
      effects => isOver || set({ effects }),
      (failed: unknown) => isOver || set({ complaint: (failed as Error).message }),
    );
    return () => {
      isOver = true;
    };
  }, [settled, subject]);
  /** Throws, and shows the new effect, if fewer instances would be left than the user was told. */
  const verify = async () => {
    const effects = await predict(subject, wish!);
    const isSame = (a: Effect, b: Effect) =>
      a.namespaceId === b.namespaceId && a.service === b.service;
    const isWorse = (x: Effect) =>
      x.availableAfter <
      Math.min(
        x.availableBefore,
        preview.effects?.find(y => isSame(x, y))?.availableAfter ?? Infinity,
      );
    if (!effects.some(isWorse)) return;
    set({ effects });
    throw new Error(
      t("Fewer instances would be left than shown before. Review the numbers and confirm again."),
    );
  };
  return { ...preview, verify };
}

/** More services than this are only counted. */
const servicesMax = 8;

export function Effects({ subject, preview }: { subject: Subject; preview: Preview }) {
  const { effects, complaint } = preview;
  return (
    <div class="effect" role="status">
      {complaint ? (
        <State kind="fails">{complaint}</State>
      ) : !effects ? (
        <p class="soft">{t("Loading…")}</p>
      ) : effects.length === 0 ? (
        <p>{t("No changes.")}</p>
      ) : isEverywhere(subject) ? (
        <EffectByService effects={effects} />
      ) : (
        <EffectOnOne subject={subject} effect={effects[0]!} />
      )}
      {effects?.some(x => x.staysOffline) && (
        <p class="warns strong">
          {t("The override keeps the instance offline, even if its client enables it.")}
        </p>
      )}
    </div>
  );
}

function EffectByService({ effects }: { effects: Effect[] }) {
  const more = effects.length - servicesMax;
  return (
    <ul class="stack">
      {effects.slice(0, servicesMax).map(x => (
        <li key={`${x.namespaceId}${x.service}`} class="row apart">
          <span class="strong long-name">{serviceOf(x).name}</span>
          <span class={x.availableAfter === 0 ? "fails strong" : "soft"}>
            {phrase("{0} → {1} available", number(x.availableBefore), number(x.availableAfter))}
          </span>
        </li>
      ))}
      {more > 0 && <li class="soft">{phrase("and {0}", plural(more, "more service"))}</li>}
    </ul>
  );
}

function EffectOnOne({ subject, effect }: { subject: Chosen; effect: Effect }) {
  const { availableBefore: before, availableAfter: after } = effect;
  return (
    <>
      <div class="row apart">
        <p class="strong">
          {phrase("Available after this change: {0} of {1}", number(after), number(subject.found))}
        </p>
        <span class="soft">{phrase("currently {0}", number(before))}</span>
      </div>
      <Blocks subject={subject} isLess={after < before} before={before} after={after} />
      {after === 0 ? (
        <p class="fails strong">{t("Consumers will have no instance to call.")}</p>
      ) : reachesProtection(subject, effect) ? (
        <p class="warns strong">
          {phrase(
            "This reaches the protection threshold of {0}, so consumers will also get unhealthy instances.",
            effect.protectThreshold,
          )}
        </p>
      ) : (
        <Subscribers of={subject.service} />
      )}
    </>
  );
}

/** The node predicts this for each instance alone, so several of them need an estimate. */
function reachesProtection({ chosen, all }: Chosen, x: Effect): boolean {
  if (x.reachesProtection || chosen.length === 1) return x.reachesProtection;
  const leaving = new Set(chosen.map(keyOf));
  const unhealthy = all.filter(
    y => y.consumers && !y.reported.healthy && !leaving.has(keyOf(y)),
  ).length;
  return unhealthy > 0 && x.availableAfter / (x.availableAfter + unhealthy) <= x.protectThreshold;
}

function Subscribers({ of: service }: { of: ServiceId }) {
  const { answer } = useLive<SubscriberCounts>("nacre/admin/services/subscribers", {
    service: fullName(service),
    namespaceId: service.namespace,
    node: "all",
  });
  const count = subscriberCount(answer);
  return (
    <p class="soft">
      {count !== undefined &&
        phrase(
          "{0} will be notified immediately. In-flight requests can finish.",
          plural(count, "subscriber"),
        )}
    </p>
  );
}

const blocksMax = 120;

/** One block for each instance. Those that go or come are striped. */
function Blocks({
  subject: { all, chosen, found },
  isLess,
  before,
  after,
}: {
  subject: Chosen;
  isLess: boolean;
  before: number;
  after: number;
}) {
  if (found > blocksMax) return null;
  const moving = new Set(before === after ? [] : chosen.map(keyOf));
  const kindOf = (x: Instance) =>
    moving.has(keyOf(x)) && (x.state === "available") === isLess
      ? "leaves"
      : x.state === "available"
        ? undefined
        : x.state === "unhealthy"
          ? "fails"
          : "idle";
  return (
    <div
      class="blocks"
      role="img"
      aria-label={sentence("{0} available now, {1} afterwards", before, after)}
    >
      {all.map(x => (
        <i key={keyOf(x)} class={classes(kindOf(x)) || undefined} />
      ))}
    </div>
  );
}
