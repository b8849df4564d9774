/** Imports an SQL file for the tables of Nacos. It names its namespaces itself. */
import type { ComponentChildren } from "preact";
import { useCallback, useState } from "preact/hooks";
import { useMe } from "../../api/me";
import { pathOf, Refusal, send, transferTimeoutMs, type Fields } from "../../api/node";
import { ungrouped } from "../../frame/place";
import { Choice, type Kind } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { namespaceName } from "../../parts/namespace";
import { Waiting } from "../../parts/waiting";
import { sentence, t } from "../../words/language";
import { StepsPreview, usePreview, type Step } from "./preview";
import { EndsRollout } from "./rollout-notices";

type Action = "add" | "replace" | "keep" | "skip" | "refuse" | "fail";

/** `nacre/admin/import` */
interface Report {
  digest: string;
  steps: {
    kind: "namespace" | "configuration" | "user" | "role" | "permission";
    name: string;
    of: string;
    action: Action;
    reason: string;
  }[];
  notes: string[];
}

/** That of a node with its defaults. */
const fileBytesMax = 32 * 1024 * 1024;

async function post(file: File, isAdmin: boolean, fields: Fields): Promise<Report> {
  if (!isAdmin)
    throw new Refusal(
      403,
      t("Only administrators can import SQL files here. Use nacre import, or an archive."),
    );
  if (file.size >= fileBytesMax)
    throw new Refusal(413, t("The file is too large for the console. Use nacre import."));
  const body = new FormData();
  body.append("file", file);
  const path = pathOf("nacre/admin/import", fields);
  return (
    await send("POST", path, { body, timeoutMs: transferTimeoutMs })
  ).json() as Promise<Report>;
}

const countOf = (x: Report, ...actions: Action[]): number =>
  x.steps.filter(y => actions.includes(y.action)).length;

function about({ kind, of }: Report["steps"][number]): string {
  if (kind === "configuration") return sentence("in {0}", namespaceName(of));
  if (kind === "role") return sentence("role of {0}", of);
  if (kind === "permission") return sentence("permission of {0}", of);
  return kind === "user" ? t("user") : t("namespace");
}

/** Those that need a look come first. Users come before configurations, which can be very many. */
function stepsOf(plan: Report): Step[] {
  const shown: [Action, Kind, string][] = [
    ["refuse", "fails", t("Error")],
    ["replace", "warns", t("Overwrite")],
    ["add", "works", t("Add")],
    ["skip", "idle", t("Skip")],
    ["keep", "idle", t("Same content")],
  ];
  const isConfig = (x: { kind: string }) => Number(x.kind === "configuration");
  return shown.flatMap(([action, kind, word]) =>
    plan.steps
      .filter(x => x.action === action)
      .sort((a, b) => isConfig(a) - isConfig(b) || Number(!a.reason) - Number(!b.reason))
      .map(x => ({ name: x.name, about: about(x), kind, action: word, reason: x.reason })),
  );
}

const replacedIn = (plan: Report) =>
  plan.steps
    .filter(x => x.kind === "configuration" && x.action === "replace")
    .map(x => {
      const { group, name } = ungrouped(x.name);
      return { namespace: x.of, group, dataId: name };
    });

export function SqlImportDialog({ file, children }: { file: File; children: ComponentChildren }) {
  const { admin } = useMe();
  const [policy, setPolicy] = useState<"SKIP" | "OVERWRITE">("SKIP");
  const overwrite = policy === "OVERWRITE";
  const preview = usePreview(
    useCallback(() => post(file, admin, { overwrite, preview: true }), [file, admin, overwrite]),
  );
  const plan = preview.answer;
  const act = async () => {
    const done = await post(file, admin, { overwrite, ifVersion: plan!.digest }).catch(
      (failed: unknown) => {
        preview.again();
        if (!(failed instanceof Refusal && failed.isConflict)) throw failed;
        throw new Error(
          t("Someone else has changed some of these configurations. Review the new preview."),
        );
      },
    );
    const failed = done.steps.find(x => x.action === "fail");
    if (failed) {
      preview.again();
      throw new Error(
        sentence(
          "The import is incomplete. Import the file again. {0}: {1}",
          failed.name,
          failed.reason,
        ),
      );
    }
    say(
      sentence(
        "Import finished: {0} saved, {1} skipped, {2} rejected.",
        countOf(done, "add", "replace"),
        countOf(done, "skip"),
        countOf(done, "refuse"),
      ),
    );
  };
  return (
    <Ask
      title={t("Import an SQL file")}
      confirm={t("Import")}
      isWide
      isReady={!!plan && countOf(plan, "add", "replace") > 0}
      act={act}
    >
      {children}
      <Choice
        legend={t("If a configuration already exists")}
        options={[
          ["SKIP", t("Skip")],
          ["OVERWRITE", t("Overwrite")],
        ]}
        value={policy}
        onChange={setPolicy}
      />
      {plan ? (
        <StepsPreview
          key={plan.digest}
          heading={t("Name")}
          steps={stepsOf(plan)}
          counts={[
            countOf(plan, "add"),
            countOf(plan, "replace"),
            countOf(plan, "skip"),
            countOf(plan, "keep"),
          ]}
        >
          {plan.notes.map(x => (
            <p key={x} class="soft small">
              <span class="first">{x}</span>
            </p>
          ))}
        </StepsPreview>
      ) : (
        <Waiting of={preview} />
      )}
      {plan && <EndsRollout keys={replacedIn(plan)} />}
    </Ask>
  );
}
