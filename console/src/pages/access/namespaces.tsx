/** Which namespaces are there, and what do they contain? */
import { useState } from "preact/hooks";
import type { NamespaceRow, Namespaces } from "../../api/answers";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { change, get } from "../../api/node";
import { requireUnchanged } from "../../api/unchanged";
import type { Page } from "../../frame/frame";
import { namespaceOf, to } from "../../frame/place";
import { Act } from "../../parts/act";
import { Command, CopyButton, Head, quoted, Terminal } from "../../parts/basics";
import { Ask, openDialog, say } from "../../parts/dialog";
import { Namespace, namespacesPath, useNamespaces } from "../../parts/namespace";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, phrase, plural, sentence, t } from "../../words/language";
import { reviewPath, type Policies } from "../review/model";
import { ReviewButton } from "../review/setting";

const path = "v3/console/core/namespace";

const create = (x: Pick<NamespaceRow, "namespaceId" | "name" | "description">) =>
  change("POST", path, {
    customNamespaceId: x.namespaceId,
    namespaceName: x.name,
    namespaceDesc: x.description,
  });
const update = (x: Pick<NamespaceRow, "namespaceId" | "name" | "description">) =>
  change("PUT", path, {
    namespaceId: x.namespaceId,
    namespaceName: x.name,
    namespaceDesc: x.description,
  });
const remove = (namespaceId: string) => change("DELETE", path, { namespaceId });

/** The table may be older than the node's data. */
const current = async (row: NamespaceRow) =>
  (await get<Namespaces>(namespacesPath)).namespaces.find(x => x.namespaceId === row.namespaceId);

/** Like the ids that Nacos generates. `crypto.randomUUID` is missing over plain HTTP. */
const newId = (): string =>
  "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, () =>
    (crypto.getRandomValues(new Uint8Array(1))[0]! % 16).toString(16),
  );

function CreateNamespace() {
  const [name, setName] = useState("");
  const [typedId, setId] = useState("");
  const [generatedId] = useState(newId);
  const [description, describe] = useState("");
  const id = typedId || generatedId;
  const isTaken = !!useNamespaces()?.some(x => x.namespaceId === id);
  const isValid = /^[\w-]+$/.test(id);
  return (
    <Ask
      title={t("Create namespace")}
      confirm={t("Create")}
      isReady={!!name && isValid && !isTaken}
      act={async () => {
        await create({ namespaceId: id, name, description });
        say(sentence("Created {0}", name), () => remove(id));
      }}
    >
      <label class="wide">
        {t("Name")}
        <input
          class="field"
          required
          maxLength={128}
          onInput={e => setName(e.currentTarget.value.trim())}
        />
      </label>
      <label class="wide">
        {t("ID (optional)")}
        <input
          class="field"
          maxLength={128}
          placeholder={generatedId}
          spellcheck={false}
          onInput={e => setId(e.currentTarget.value.trim())}
        />
        <span class={isTaken || !isValid ? "fails" : "soft"}>
          {isTaken
            ? t("A namespace with this ID already exists.")
            : t("Clients use the ID, and it can't be changed later. Letters, digits, - and _.")}
        </span>
      </label>

      <label class="wide">
        {t("Description")}
        <input class="field" onInput={e => describe(e.currentTarget.value)} />
      </label>
      <Command text={`nacre namespaces add ${quoted(id)} ${quoted(name || "NAME")}`} />
    </Ask>
  );
}

function ChangeNamespace({ row }: { row: NamespaceRow }) {
  const [name, rename] = useState(row.name);
  const [description, describe] = useState(row.description);
  return (
    <Ask
      title={sentence("Edit namespace {0}", row.name)}
      confirm={t("Save")}
      isReady={!!name.trim()}
      act={async () => {
        const now = await current(row);
        requireUnchanged(row.name, [row.name, row.description], [now?.name, now?.description]);
        await update({ ...row, name, description });
        say(sentence("Saved {0}", name), () => update(row));
      }}
    >
      <label class="wide">
        {t("Name")}
        <input class="field" required value={name} onInput={e => rename(e.currentTarget.value)} />
        <span class="soft">
          {phrase("Clients keep using the ID {0}.", <code>{row.namespaceId}</code>)}
        </span>
      </label>
      <label class="wide">
        {t("Description")}
        <input class="field" value={description} onInput={e => describe(e.currentTarget.value)} />
      </label>
    </Ask>
  );
}

const RemoveNamespace = ({ row }: { row: NamespaceRow }) => (
  <Ask
    title={sentence("Delete namespace {0}?", row.name)}
    confirm={t("Delete")}
    act={async () => {
      const removed = (await current(row)) ?? row;
      await remove(row.namespaceId);
      say(sentence("Deleted {0}", removed.name), () => create(removed));
    }}
  >
    <div class="effect">
      <p class="strong">{t("This namespace is empty.")}</p>
      <p class="soft">{t("Clients that still use it will get an empty service list.")}</p>
    </div>
    <Command text={`nacre namespaces remove ${quoted(row.namespaceId)}`} />
  </Ask>
);

const isEmpty = (x: NamespaceRow) => x.services === 0 && x.configurations === 0;

export const NamespacesPage: Page = ({ place }) => {
  const me = useMe();
  const known = useLive<Namespaces>("nacre/admin/namespaces");
  const { answer: policies } = useLive<Policies>(reviewPath);
  const policyOf = (x: NamespaceRow) =>
    policies?.namespaces.find(y => y.namespaceId === x.namespaceId);
  if (!known.answer)
    return (
      <>
        <Head title={t("Namespaces")} />
        <Waiting of={known} />
      </>
    );
  const rows = known.answer.namespaces;
  return (
    <>
      <Head
        title={t("Namespaces")}
        answer={phrase(
          "{0}. Current namespace: {1}.",
          plural(rows.length, "namespace"),
          <strong>
            <Namespace id={namespaceOf(place)} />
          </strong>,
        )}
        actions={
          me.admin && (
            <Act kind="main" onClick={() => openDialog(<CreateNamespace />)}>
              {t("Create namespace…")}
            </Act>
          )
        }
      />
      <Table
        label={t("Namespaces")}
        keyOf={x => x.namespaceId}
        rows={rows}
        columns={[
          {
            title: t("Namespace"),
            cell: x => (
              <>
                <a href={to("services", "", { ns: x.namespaceId })}>{x.name}</a>{" "}
                <div class="small soft long-name">{x.description}</div>
              </>
            ),
            by: x => x.name,
          },
          {
            title: t("Namespace ID"),
            cell: x =>
              x.namespaceId === "public" ? (
                <span class="faint">{t("empty (default)")}</span>
              ) : (
                <>
                  <code>{x.namespaceId}</code> <CopyButton text={x.namespaceId} />
                </>
              ),
          },
          {
            title: t("Services"),
            kind: "number",
            cell: x => number(x.services),
            by: x => -x.services,
          },
          {
            title: t("Configurations"),
            kind: "number",
            cell: x => (
              <a href={to("configurations", "", { ns: x.namespaceId })}>
                {number(x.configurations)}
              </a>
            ),
            by: x => -x.configurations,
          },
          {
            title: t("Review"),
            cell: x =>
              policyOf(x) ? (
                <a href={to("drafts", "", { ns: x.namespaceId })}>{t("Required")}</a>
              ) : (
                <span class="faint">–</span>
              ),
          },
          me.admin && {
            title: "",
            phone: "whole",
            kind: "number",
            cell: x => (
              <div class="row right">
                {policies && <ReviewButton namespaceId={x.namespaceId} policy={policyOf(x)} />}
                {x.namespaceId !== "public" && (
                  <>
                    <Act kind="tiny" onClick={() => openDialog(<ChangeNamespace row={x} />)}>
                      {t("Edit…")}
                    </Act>
                    <Act
                      kind="tiny"
                      disabled={!isEmpty(x)}
                      title={isEmpty(x) ? undefined : t("Only empty namespaces can be deleted.")}
                      onClick={() => openDialog(<RemoveNamespace row={x} />)}
                    >
                      {t("Delete…")}
                    </Act>
                  </>
                )}
              </div>
            ),
          },
        ]}
      />
      <p class="soft">{t("Namespaces isolate services and configurations from each other.")}</p>
      <Terminal commands={["nacre namespaces"]} />
    </>
  );
};
