/** An open rollout, and its steps. The person who takes them checks the applications. */
import { useState } from "preact/hooks";
import { rolloutName } from "../../api/answers";
import { useRead } from "../../api/live";
import type { AllNodes } from "../../api/node";
import { Conflict } from "../../api/unchanged";
import { Comparison } from "../../editor/comparison";
import { go, toConfig } from "../../frame/place";
import { Act } from "../../parts/act";
import {
  AddressLink,
  Command,
  Notice,
  optionsFor,
  quoted,
  State,
  Tag,
  When,
} from "../../parts/basics";
import { Ask, openDialog, say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { Pager, Table, useOffset } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, phrase, plural, sentence, t } from "../../words/language";
import { useNeedsReview } from "../review/model";
import { make, undoOf } from "./changes";
import { DetailChanges } from "./details";
import { clientsOf, type GrayProps } from "./gray";
import { everywhere, stateFields, type Client, type Everywhere } from "./listeners";
import { detailsIn, detailsOf, type ConfigState } from "./model";
import { byAddress, nextStep } from "./rollout-steps";
import { changeRollout, requireOpen, type Rollout } from "./rollouts";
import { useSyntax } from "./syntax";

type Props = GrayProps & { rollout: Rollout };

const pageSize = 20;

function StateOf({ clients, state }: { clients: Client[]; state: Everywhere }) {
  if (clients.length === 0)
    return state.missing.length > 0 ? (
      <State kind="idle">{t("unknown")}</State>
    ) : (
      <State kind="fails">{t("no longer listens")}</State>
    );
  if (clients.some(x => x.grayVersion !== rolloutName))
    return <State kind="idle">{t("on the published version")}</State>;
  return clients.every(x => x.isCurrent) ? (
    <State kind="person">{t("has the new version")}</State>
  ) : (
    <State kind="warns">{t("pending")}</State>
  );
}

function Addresses({ addresses, state }: { addresses: string[]; state: Everywhere }) {
  const listening = byAddress(state.clients);
  const at = (x: string) => listening.get(x) ?? [];
  const all = addresses.includes("*") ? [...listening.keys()] : addresses;
  // Those without a listener must be on the first page.
  const rows = [...all].sort((a, b) => Number(listening.has(a)) - Number(listening.has(b)));
  const [start, turn] = useOffset(rows.length);
  if (rows.length === 0) return null;
  return (
    <>
      <Table<string>
        label={t("IP addresses")}
        keyOf={x => x}
        rows={rows.slice(start, start + pageSize)}
        columns={[
          {
            title: t("Address"),
            cell: x => (
              <>
                <AddressLink address={x} /> {at(x).length > 1 && <Tag>{t("shared|address")}</Tag>}
              </>
            ),
          },
          {
            title: t("Status"),
            phone: "side",
            cell: x => <StateOf clients={at(x)} state={state} />,
          },
          state.clients.some(x => x.app) && {
            title: t("Application"),
            cell: x => [...new Set(at(x).flatMap(y => y.app || []))].join(", "),
          },
          { title: t("Listeners|count"), kind: "number", cell: x => number(at(x).length) },
        ]}
      />
      {rows.length > pageSize && (
        <Pager offset={start} limit={pageSize} found={rows.length} onGo={turn} />
      )}
    </>
  );
}

/** Why the list of listeners is incomplete, or which selected addresses have left it. */
function Doubts({ rollout, state }: Pick<Props, "rollout" | "state">) {
  if (state.missing.length > 0)
    return (
      <Notice
        kind="fails"
        title={sentence(
          "{0} didn't respond, so its listeners are not counted.",
          state.missing.join(", "),
        )}
        text={t("The next step needs the listeners of all nodes.")}
      />
    );
  const listening = byAddress(state.clients);
  const gone = rollout.addresses.filter(x => x !== "*" && !listening.has(x));
  if (gone.length === 0) return null;
  return (
    <Notice
      kind="fails"
      title={sentence(
        "No longer listening: {0}",
        gone.slice(0, 5).join(", ") + (gone.length > 5 ? ", …" : ""),
      )}
      text={t("The new version may have crashed the application. If so, stop the rollout.")}
    />
  );
}

const Difference = ({ version, gray, content, isFirst }: Props & { isFirst?: boolean }) =>
  content ? (
    <>
      <Comparison
        old={version?.content ?? ""}
        next={content.content}
        type={version?.type ?? "text"}
        oldTitle={t("Published version")}
        nextTitle={t("Rollout")}
        isFirst={!!isFirst}
      />
      {version && <DetailChanges old={detailsOf(version)} next={detailsIn(gray.details)} />}
    </>
  ) : (
    <p class="soft">{content === null && t("Failed to load the content.")}</p>
  );

function StepDialog({ configKey: key, rollout }: Props) {
  // The list of the page may be paused.
  const known = useRead<AllNodes<ConfigState>>("nacre/admin/configs", stateFields(key));
  const state = everywhere(known);
  const listening = state?.missing.length === 0 ? [...byAddress(state.clients).keys()] : undefined;
  const added = listening ? nextStep(rollout.id, rollout.addresses, listening) : [];
  const act = async () => {
    await changeRollout(key, rollout.id, "widen", { addresses: added.join(",") });
    say(t("Rollout widened. Check the applications before you continue."));
  };
  return (
    <Ask
      title={sentence("Widen the rollout of {0}?", key.dataId)}
      confirm={t("Next step")}
      isReady={added.length > 0}
      act={act}
    >
      {state ? <Doubts rollout={rollout} state={state} /> : <Waiting of={known} />}
      {listening && (
        <p>
          {added.length === 0
            ? t("There are no listeners to select. You can publish to all, or stop the rollout.")
            : added.includes("*")
              ? t("All addresses will get the new version. You can still stop the rollout.")
              : sentence(
                  "The new version goes to {0} more of {1}:",
                  number(added.length),
                  plural(listening.length, "address", "addresses"),
                )}
        </p>
      )}
      {state && !added.includes("*") && <Addresses addresses={added} state={state} />}
    </Ask>
  );
}

function FinishDialog(props: Props) {
  const { configKey: key, version, content, rollout, gray, state } = props;
  const others = [...byAddress(state.clients).values()].flat().length - clientsOf(state, gray);
  const needsReview = useNeedsReview([key]);
  // The node only refuses a broken content at the start.
  const { notice } = useSyntax({ key, ...content!, type: gray.details.type ?? "" });
  const act = async () => {
    const seen = { key, fields: { id: rollout.id }, versions: [version?.version], gray: [gray] };
    const made = await make("rollouts/finish", seen).catch(async (failed: unknown) => {
      if (failed instanceof Conflict) await requireOpen(key, rollout.id);
      throw failed;
    });
    go(toConfig(key.namespace, key.group, key.dataId, "clients"));
    say(
      sentence("Published {0} to all clients", key.dataId),
      needsReview ? undefined : undoOf(made),
    );
  };
  return (
    <Ask
      title={sentence(
        "Publish the rollout of {0} to all clients in {1}?",
        key.dataId,
        namespaceName(key.namespace),
      )}
      confirm={t("Publish to all")}
      isWide
      act={act}
    >
      {notice}
      <Doubts {...props} />
      <Difference {...props} isFirst />
      <p>
        {t("This becomes the published version, and the rollout ends.")}{" "}
        {others > 0 && sentence("{0} will get it now.", plural(others, "other client"))}
      </p>
    </Ask>
  );
}

function StopDialog({ configKey: key, rollout, gray, state }: Props) {
  const [typed, type] = useState("");
  const reason = typed.trim();
  const act = async () => {
    await changeRollout(key, rollout.id, "stop", { reason });
    say(t("Rollout stopped. Restart applications that don't recover."));
  };
  return (
    <Ask
      title={sentence("Stop the rollout of {0}?", key.dataId)}
      confirm={t("Stop rollout")}
      act={act}
    >
      <p>
        {sentence(
          "{0} will return to the published version.",
          plural(clientsOf(state, gray), "client"),
        )}{" "}
        {t("Applications may keep new values until they restart.")}
      </p>
      <label class="wide">
        {t("Reason (optional)")}
        <input class="field" maxLength={256} onInput={e => type(e.currentTarget.value)} />
      </label>
      <Command
        text={`nacre rollouts stop ${quoted(key.dataId)}${optionsFor(key.namespace, key.group)}${reason && ` --reason ${quoted(reason)}`}`}
      />
    </Ask>
  );
}

function reachOf({ rollout: { addresses }, gray, state }: Props): string {
  if (addresses.length === 0) return t("No client has the new version yet.");
  const listeners = plural(clientsOf(state, gray), "listener");
  if (addresses.includes("*"))
    return sentence("The new version reaches all addresses ({0}).", listeners);
  const all = new Set([...byAddress(state.clients).keys(), ...addresses]).size;
  const whole = plural(all, "address", "addresses");
  return sentence(
    "The new version reaches {0} of {1} ({2}).",
    number(addresses.length),
    whole,
    listeners,
  );
}

export function RolloutPart(props: Props) {
  const { configKey: key, rollout, canChange, content, gray, state } = props;
  const isUnapproved = useNeedsReview([key]) && !rollout.approvedBy;
  const isForAll = rollout.addresses.includes("*");
  return (
    <section class="stack" aria-label={t("Rollout")}>
      <div class="row apart">
        <h2>{t("Rollout")}</h2>
        {canChange && (
          <div class="row">
            {!isUnapproved && !isForAll && (
              <Act kind="main" onClick={() => openDialog(<StepDialog {...props} />)}>
                {t("Next step…")}
              </Act>
            )}
            {!isUnapproved && content && (
              <Act
                {...(isForAll && { kind: "main" })}
                onClick={() => openDialog(<FinishDialog {...props} />)}
              >
                {t("Publish to all…")}
              </Act>
            )}
            <Act onClick={() => openDialog(<StopDialog {...props} />)}>{t("Stop…|rollout")}</Act>
          </div>
        )}
      </div>
      <div class="effect">
        <p class="strong" role="status">
          {reachOf(props)}
        </p>
        {rollout.message && <p>{rollout.message}</p>}
        <p class="soft">
          {phrase(
            "Started by {0} {1}.",
            rollout.author ?? gray.modifiedBy,
            <When at={rollout.startedAt} />,
          )}{" "}
          {rollout.approvedBy && sentence("Approved by {0}.", rollout.approvedBy)}
        </p>
        <p>
          {isUnapproved
            ? t(
                "This namespace requires reviews, and nobody approved this rollout. Stop it, and submit a draft.",
              )
            : t(
                "Before each step, check the health, errors and logs of the applications that have the new version. nacre only sees that they listen, not that they work.",
              )}
        </p>
      </div>
      <Doubts {...props} />
      <Addresses addresses={rollout.addresses} state={state} />
      <Difference {...props} />
    </section>
  );
}
