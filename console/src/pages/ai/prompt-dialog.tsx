/** Publishes the first or the next version of a prompt. Under a review, it creates a draft. */
import { useState } from "preact/hooks";
import { pathOf, send } from "../../api/node";
import { changeSeen } from "../../api/unchanged";
import { readUnsaved, writeUnsaved } from "../../api/unsaved";
import { readJson } from "../../editor/formats/json";
import { go, readPlace } from "../../frame/place";
import { Command, LinkButton, optionsFor, quoted } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { CodeField, TextField } from "../../parts/fields";
import { namespaceName } from "../../parts/namespace";
import { useBase, useTyped } from "../../parts/rebase";
import { sentence, t } from "../../words/language";
import { indented, membersOf } from "./exact-json";
import { LatestEffect } from "./label-dialogs";
import {
  callOf,
  fieldsOf,
  latestLabel,
  readResource,
  rollBack,
  toResource,
  type Resource,
  type ResourceName,
} from "./resources";
import { useNeedsDraft } from "./rights";

/** The version that a new one starts from. */
interface Start {
  resource: Resource;
  version: string | undefined;
  template: string;
  /** JSON, or empty. */
  variables: string;
}

export async function readPrompt(of: ResourceName, version: string) {
  const answer = await send("GET", pathOf(callOf("prompt", "/version"), fieldsOf(of, { version })));
  const {
    template = '""',
    variables = "null",
    digest,
  } = membersOf(membersOf(await answer.text()).data);
  return {
    template: JSON.parse(template) as string,
    variables: variables === "null" ? "" : indented(variables),
    digest: digest && (JSON.parse(digest) as string),
  };
}

export async function readStart(
  of: ResourceName,
  resource: Resource,
  version: string | undefined,
): Promise<Start> {
  if (!version) return { resource, version, template: "", variables: "" };
  return { resource, version, ...(await readPrompt(of, version)) };
}

/** The node accepts 01.0.0 beside 1.0.0, but people would confuse them. */
const plainVersion = /^(?!.*\b0\d)\d+\.\d+\.\d+$/;

/** The highest version with the next patch number. */
function nextVersion(x: Resource | undefined): string {
  const plain = (x?.versions ?? []).map(y => y.version).filter(y => plainVersion.test(y));
  const highest = plain.sort((a, b) => b.localeCompare(a, "en", { numeric: true }))[0];
  return highest?.replace(/\d+$/, patch => String(Number(patch) + 1)) ?? "1.0.0";
}

function complaintAboutVariables(json: string): string {
  if (!json.trim()) return "";
  try {
    const { kind, items } = readJson(json);
    const isValid = kind === "list" && items.every(x => x.node.kind === "map");
    return isValid ? "" : t("Enter a JSON array of objects.");
  } catch (failed) {
    return (failed as Error).message;
  }
}

/** A dialog that has started from the latest version follows it. */
async function readAgain(namespace: string, { resource: old, version }: Start): Promise<Start> {
  const of: ResourceName = { kind: "prompt", namespace, name: old.name };
  const resource = await readResource(of);
  return readStart(of, resource, version === old.latest ? resource.latest : version);
}

/** Without `start`, it creates a prompt. */
export function PromptDialog({ namespace, start: first }: { namespace: string; start?: Start }) {
  const [start, rebase] = useBase(
    first,
    old => readAgain(namespace, old!),
    x => [
      [latestLabel, x!.resource.latest ?? ""],
      [t("Template"), x!.template],
      [t("Variables"), x!.variables],
    ],
  );
  const known = start?.resource;
  const [name, setName] = useState("");
  const [description, describe] = useState("");
  const [typedVersion, setVersion] = useTyped(nextVersion(known));
  const unsavedName = `prompt ${namespace}/${known?.name ?? ""}`;
  const [typed, setTyped] = useState(readUnsaved(unsavedName) as Partial<Start> | undefined);
  const keep = (x: typeof typed) => {
    writeUnsaved(unsavedName, x);
    setTyped(x);
  };
  const { template = "", variables = "" } = { ...start, ...typed };
  const [commitMsg, setMessage] = useState("");
  const version = typedVersion.trim();
  const versionComplaint = !plainVersion.test(version)
    ? t("Enter a version such as 1.0.0.")
    : known?.versions.some(x => x.version === version)
      ? t("This version already exists.")
      : undefined;
  const complaint = complaintAboutVariables(variables);
  const of: ResourceName = { kind: "prompt", namespace, name: known?.name ?? name.trim() };
  const needsDraft = useNeedsDraft(of);
  const otherDraft = needsDraft && known?.draft;
  const act = async () => {
    const before = known?.latest;
    const fields = { template, variables: variables.trim(), description, commitMsg };
    const seen = { name: of.name, versions: [before] };
    const [call, parameter] = needsDraft ? ["/draft", "targetVersion"] : ["", "version"];
    await changeSeen(
      "POST",
      callOf("prompt", call),
      fieldsOf(of, { ...fields, [parameter]: version }),
      seen,
    );
    keep(undefined);
    if (needsDraft)
      return say(
        sentence("Created the draft {0} of {1}. Another user must submit it.", version, of.name),
      );
    if (readPlace(location.hash).query.has("version")) go(toResource(of));
    say(
      sentence("Published version {0} of {1}.", version, of.name),
      before ? () => rollBack(of, version, before) : undefined,
    );
  };
  return (
    <Ask
      title={
        known
          ? sentence(needsDraft ? "Create a draft of {0}" : "Publish a version of {0}", known.name)
          : sentence("Create a prompt in {0}", namespaceName(namespace))
      }
      confirm={needsDraft ? t("Create draft") : t("Publish")}
      isWide
      isReady={
        !!template.trim() &&
        !versionComplaint &&
        !complaint &&
        needsDraft !== undefined &&
        !otherDraft
      }
      rebase={rebase}
      taken={known ? undefined : t("A prompt with this name already exists.")}
      act={act}
    >
      {otherDraft && (
        <div class="stack">
          <p class="warns">
            {sentence(
              "There is already the draft {0}. It must be submitted or deleted first.",
              otherDraft,
            )}
          </p>
          <Command
            text={`nacre ai remove ${quoted(`prompt/${of.name}`)} --draft${optionsFor(namespace)}`}
          />
        </div>
      )}
      <div class="halves">
        {!known && <TextField label={t("Name")} value={name} onChange={setName} isRequired />}
        <TextField
          label={t("Version")}
          value={typedVersion}
          onChange={setVersion}
          hint={versionComplaint}
          isRequired
        />
        {known && <TextField label={t("Message")} value={commitMsg} onChange={setMessage} />}
      </div>
      {!known && <TextField label={t("Description")} value={description} onChange={describe} />}
      <CodeField
        label={t("Template")}
        value={template}
        onChange={x => keep({ ...typed, template: x })}
        complaint=""
      />
      <CodeField
        label={t("Variables (JSON, optional)")}
        rows={4}
        placeholder='[{"name": "product", "defaultValue": "nacre"}]'
        value={variables}
        onChange={x => keep({ ...typed, variables: x })}
        complaint={complaint}
      />
      {typed && (
        <p class="soft">
          {t("Unsaved changes are kept while this tab is open.")}{" "}
          <LinkButton onClick={() => keep(undefined)}>{t("Discard changes")}</LinkButton>
        </p>
      )}
      {needsDraft ? (
        <p class="effect">
          {t(
            "This namespace requires reviews. No client gets this draft until another user submits it.",
          )}
        </p>
      ) : (
        known && <LatestEffect of={known} version={version} />
      )}
    </Ask>
  );
}
