/** The dialog of imports and clones. It shows first what they will add, overwrite and skip. */
import type { ComponentChildren } from "preact";
import { useMemo, useState } from "preact/hooks";
import { Refusal } from "../../api/node";
import { Choice, type Kind } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { Waiting } from "../../parts/waiting";
import { plural, sentence, t } from "../../words/language";
import { undoOf } from "./changes";
import { StepsPreview, usePreview, type Step } from "./preview";
import { EndsRollout } from "./rollout-notices";
import type { Plan, Policy, Transfer, TransferReport } from "./transfer";

const pathOfFile = (x: { group: string; dataId: string }): string => `${x.group}/${x.dataId}`;

/** One for each file, those that need a look first. */
function stepsOf(plan: Plan): Step[] {
  const planned = (action: string, kind: Kind, word: string) =>
    plan.planData
      .filter(x => x.action === action)
      .map(x => ({ name: pathOfFile(x), kind, action: word }));
  const refused = (name: string, reason: string): Step => ({
    name,
    kind: "fails",
    action: t("Error"),
    reason,
  });
  const warned = (plan.warningData ?? []).map((x): Step => ({
    name: pathOfFile(x),
    kind: "warns",
    action: t("Warning"),
    reason: x.reason,
  }));
  return [
    ...(plan.failData ?? []).map(x => refused(pathOfFile(x), x.reason)),
    ...(plan.unrecognizedData ?? []).map(x => refused(x.itemName, x.reason)),
    ...warned,
    ...planned("replace", "warns", t("Overwrite")),
    ...planned("add", "works", t("Add")),
    ...(plan.skipData ?? []).map((x): Step => ({
      name: pathOfFile(x),
      kind: "idle",
      action: t("Skip"),
    })),
    ...planned("keep", "idle", t("Same content")),
  ];
}

function PlanPreview({ plan }: { plan: Plan }) {
  const count = (action: string) => plan.planData.filter(x => x.action === action).length;
  return (
    <StepsPreview
      key={plan.digest}
      heading={t("Configuration")}
      steps={stepsOf(plan)}
      counts={[count("add"), count("replace"), plan.skipCount, count("keep")]}
    />
  );
}

const someOf = (all: { dataId: string; reason: string }[]): string =>
  all
    .slice(0, 3)
    .map(x => `${x.dataId} (${x.reason})`)
    .join(", ");

function resultOf(x: TransferReport, namespace: string): string {
  return [
    sentence("Saved {0} in {1}.", plural(x.succCount, "configuration"), namespaceName(namespace)),
    x.skipCount > 0 && sentence("{0} skipped.", x.skipCount),
    !!x.failData?.length && sentence("{0} failed: {1}", x.failData.length, someOf(x.failData)),
    !!x.warningData?.length &&
      sentence("{0} with a warning: {1}", x.warningData.length, someOf(x.warningData)),
  ]
    .filter(Boolean)
    .join(" ");
}

export function TransferDialog({
  title,
  confirm,
  namespace,
  transfer,
  onDone,
  children,
}: {
  title: string;
  confirm: string;
  /** The target. */
  namespace: string;
  /** Undefined while the form is incomplete. Each new function causes a new preview. */
  transfer: Transfer | undefined;
  onDone?: (() => void) | undefined;
  children: ComponentChildren;
}) {
  const [policy, setPolicy] = useState<Policy>("SKIP");
  const preview = usePreview(
    useMemo(
      () => transfer && (() => transfer({ policy, preview: true }) as Promise<Plan>),
      [transfer, policy],
    ),
  );
  const plan = preview.answer;
  const replaced = plan?.planData.filter(x => x.action === "replace") ?? [];
  const act = async () => {
    const report = await transfer!({ policy, ifVersion: plan!.digest }).catch((failed: unknown) => {
      if (!(failed instanceof Refusal && failed.isConflict)) throw failed;
      preview.again();
      throw new Error(
        t("Someone else has changed some of these configurations. Review the new preview."),
      );
    });
    const made = (report.changeData ?? []).map(({ group, dataId, change, version }) => ({
      key: { namespace, group, dataId },
      change,
      after: { name: dataId, versions: [version] },
    }));
    onDone?.();
    say(resultOf(report, namespace), undoOf(...made));
  };
  return (
    <Ask title={title} confirm={confirm} isWide isReady={!!plan?.planData.length} act={act}>
      {children}
      <Choice<Policy>
        legend={t("If a configuration already exists")}
        options={[
          ["SKIP", t("Skip")],
          ["OVERWRITE", t("Overwrite")],
          ["ABORT", t("Abort")],
        ]}
        value={policy}
        onChange={setPolicy}
      />
      {plan ? <PlanPreview plan={plan} /> : transfer && <Waiting of={preview} />}
      <EndsRollout keys={replaced.map(x => ({ ...x, namespace }))} />
    </Ask>
  );
}
