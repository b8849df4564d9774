/** Releases the draft of a prompt, skill or AgentSpec, and withdraws its latest version. */
import { useState } from "preact/hooks";
import { useMe } from "../../api/me";
import { getValue } from "../../api/node";
import { changeSeen } from "../../api/unchanged";
import { Comparison } from "../../editor/comparison";
import { useComparison } from "../../editor/load";
import { Tag } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { useBase } from "../../parts/rebase";
import { bytes, number, sentence, t } from "../../words/language";
import { LatestEffect, useLabels, VersionField } from "./label-dialogs";
import { readPrompt } from "./prompt-dialog";
import { decodedSize, filesOf, type File, type FilesAnswer } from "./resource-content";
import {
  callOf,
  fieldsOf,
  latestLabel,
  readResource,
  resourceKinds,
  rollBack,
  type Resource,
  type ResourceName,
  type Version,
} from "./resources";
import { useNeedsDraft } from "./rights";

// --- rolling back ---

export function RollBackDialog(props: { of: ResourceName; resource: Resource }) {
  const { of } = props;
  const [resource, rebase] = useLabels(props);
  const bad = resource.latest ?? "";
  const online = resource.versions.filter(x => x.status === "online").map(x => x.version);
  const others = online.filter(x => x !== bad);
  const [chosen, choose] = useState("");
  // After a colleague's rollback, a second one would withdraw the good version.
  const isDone = !online.includes(props.resource.latest ?? "");
  const usual = online[online.indexOf(bad) + 1] ?? others[0];
  const good = isDone ? undefined : others.includes(chosen) ? chosen : usual;
  const labels = [...resource.labels].filter(([, x]) => x === bad).map(([label]) => label);
  return (
    <Ask
      title={sentence("Roll back {0}?", of.name)}
      confirm={t("Roll back")}
      kind="harm"
      isReady={!!good}
      rebase={rebase}
      act={async () => {
        await rollBack(of, bad, good!);
        say(sentence("{0} is offline, and {1} is the latest version.", bad, good!));
      }}
    >
      {isDone ? (
        <p>{sentence("{0} is already offline.", props.resource.latest ?? "")}</p>
      ) : (
        <VersionField label={t("Back to version")} all={others} value={good} onChange={choose} />
      )}
      {good && (
        <div class="effect">
          <p>{sentence("{0} goes offline, so no client can get it any more.", bad)}</p>
          <p class="row labels">
            {sentence("These labels move to {0}:", good)}
            {labels.map(x => (
              <Tag key={x}>{x}</Tag>
            ))}
          </p>
        </div>
      )}
    </Ask>
  );
}

// --- submitting ---

/** A file, or a part of a prompt, that differs. */
interface Change {
  path: string;
  old: File | undefined;
  next: File | undefined;
}

interface ComparedDraft {
  resource: Resource;
  draft: Version;
  /** It has come in one answer with the content, so it stands for what is shown. */
  digest: string | undefined;
  changes: Change[];
}

/** A few odd bytes, or another encoding, must not hide a script from the approver. */
function readable(x: File): File {
  const raw = x.isBinary ? atob(x.content) : "";
  const controls = raw.replace(/[ -\xff\s]+/g, "").length;
  if (!x.isBinary || (controls * 20 > raw.length && !raw.startsWith("#!"))) return x;
  const content = raw.replace(/[\x80-\xff]/g, y => `\\x${y.charCodeAt(0).toString(16)}`);
  return { ...x, content, isBinary: false };
}

async function readParts(of: ResourceName, version: string) {
  if (of.kind !== "prompt") {
    const x = await getValue<FilesAnswer>(callOf(of.kind, "/version"), fieldsOf(of, { version }));
    return { digest: x.digest, files: filesOf(x, resourceKinds[of.kind].mainFile).map(readable) };
  }
  const { digest, template, variables } = await readPrompt(of, version);
  const files: File[] = [
    { path: t("Template"), content: template, isBinary: false },
    { path: t("Variables"), content: variables, isBinary: false },
  ];
  return { digest, files: files.filter(x => x.content) };
}

/** Undefined if there is no draft. */
export async function compareDraft(of: ResourceName): Promise<ComparedDraft | undefined> {
  const resource = await readResource(of);
  const draft = resource.versions.find(x => x.status === "draft");
  if (!draft) return undefined;
  const { digest, files } = await readParts(of, draft.version);
  const latest = resource.latest ? (await readParts(of, resource.latest)).files : [];
  const [old, next] = [latest, files].map(all => new Map(all.map(x => [x.path, x])));
  const changes = [...new Set([...next!.keys(), ...old!.keys()])]
    .map(path => ({ path, old: old!.get(path), next: next!.get(path) }))
    .filter(x => x.old?.content !== x.next?.content || x.old?.isBinary !== x.next?.isBinary);
  return { resource, draft, digest, changes };
}

/** Each comparison is an editor, and a version can have too many files for that. */
const openChangesMax = 20;

function ChangeOf(props: { of: Change; titles: [string, string]; startsOpen: boolean }) {
  const { path, old, next } = props.of;
  const [isOpen, setOpen] = useState(props.startsOpen);
  const [oldText, nextText] = [old, next].map(x => (x && !x.isBinary ? x.content : ""));
  return (
    <details open={isOpen} onToggle={e => setOpen(e.currentTarget.open)}>
      <summary>
        <span class="prose">{path}</span>{" "}
        <Tag>{!old ? t("added|file") : next ? t("changed|file") : t("removed|file")}</Tag>
      </summary>
      <div class="stack">
        {[old, next].map(
          (x, i) =>
            x?.isBinary && (
              <p key={i} class={x === next ? "warns" : "soft"}>
                {sentence(
                  "{0}: a binary file of {1}, whose content is not shown.",
                  props.titles[i]!,
                  bytes(decodedSize(x.content)),
                )}
              </p>
            ),
        )}
        {(next ?? old)?.content === "" && <p class="soft">{t("This file is empty.")}</p>}
        {isOpen && oldText !== nextText && (
          <Comparison
            old={oldText!}
            next={nextText!}
            type="text"
            oldTitle={props.titles[0]}
            nextTitle={props.titles[1]}
          />
        )}
      </div>
    </details>
  );
}

export function SubmitDialog({ of, first }: { of: ResourceName; first: ComparedDraft }) {
  const [{ resource, draft, digest, changes }, rebase] = useBase(
    first,
    () => compareDraft(of),
    x => [
      [latestLabel, x.resource.latest ?? ""],
      [t("Draft"), x.draft.version],
      [t("Author"), x.draft.author],
    ],
  );
  const { user } = useMe();
  const isShown = !!useComparison().kit;
  const needsDraft = useNeedsDraft(of);
  const isOwn = needsDraft && draft.author === user;
  const titles: [string, string] = [
    resource.latest ?? t("none"),
    sentence("Draft {0}", draft.version),
  ];
  const act = async () => {
    const seen = { name: of.name, versions: [digest] };
    await changeSeen("POST", callOf(of.kind, "/submit"), fieldsOf(of), seen);
    say(sentence("Published version {0} of {1}.", draft.version, of.name));
  };
  return (
    <Ask
      title={sentence("Submit and publish the draft of {0}?", of.name)}
      confirm={t("Submit draft")}
      isWide
      isReady={isShown && needsDraft !== undefined && !isOwn}
      rebase={rebase}
      act={act}
    >
      {/* The dialog starts here, and not at its button below the differences. */}
      <div class="stack" tabIndex={-1} data-first>
        <p>{sentence("Draft {0} by {1}", draft.version, draft.author)}</p>
        {draft.message && <p class="soft prose">{draft.message}</p>}
        {isOwn && (
          <p class="warns">{t("You last changed this draft, so another user must submit it.")}</p>
        )}
        {changes.length === 0 && (
          <p class="soft">{t("It has the content of the latest version.")}</p>
        )}
      </div>
      {changes.map((x, i) => (
        <ChangeOf
          key={`${digest} ${x.path}`}
          of={x}
          titles={titles}
          startsOpen={i < openChangesMax}
        />
      ))}
      {changes.length > openChangesMax && (
        <p class="warns">
          {sentence(
            "{0} files differ, and only the first {1} are open. Select the others to see them.",
            number(changes.length),
            openChangesMax,
          )}
        </p>
      )}
      {resource !== first.resource && (
        <p class="warns">{t("The differences above are new. Read them again.")}</p>
      )}
      {!isOwn && <LatestEffect of={resource} version={draft.version} />}
    </Ask>
  );
}
