/** Which namespaces are there, and what do they contain? */
import { useState } from "preact/hooks";
import type { NamespaceRow, Namespaces } from "../../api/answers";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { get } from "../../api/node";
import { changeSeen, type Seen } from "../../api/unchanged";
import type { Page } from "../../frame/frame";
import { namespaceOf, to } from "../../frame/place";
import { Act } from "../../parts/act";
import { Command, CopyButton, Head, quoted, Terminal } from "../../parts/basics";
import { Ask, openDialog, say } from "../../parts/dialog";
import { Namespace, namespacesPath, useNamespaces } from "../../parts/namespace";
import { useBase, useTyped } from "../../parts/rebase";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, phrase, plural, sentence, t } from "../../words/language";
import { reviewPath, type Policies } from "../review/model";
import { ReviewButton } from "../review/setting";

const path = "v3/console/core/namespace";

type Named = Pick<NamespaceRow, "namespaceId" | "name" | "description">;

const textsOf = (x: Named) => ({ namespaceName: x.name, namespaceDesc: x.description });
const create = (x: Named) =>
  changeSeen(
    "POST",
    path,
    { customNamespaceId: x.namespaceId, ...textsOf(x) },
    { name: x.name, versions: [] },
  );
const update = (x: Named, seen: Seen) =>
  changeSeen("PUT", path, { namespaceId: x.namespaceId, ...textsOf(x) }, seen);
/** The node also refuses this if the namespace is not empty. */
const remove = (namespaceId: string, seen: Seen) =>
  changeSeen("DELETE", path, { namespaceId }, seen);

const useNamespace = (first: NamespaceRow) =>
  useBase(
    first,
    async () =>
      (await get<Namespaces>(namespacesPath)).namespaces.find(
        x => x.namespaceId === first.namespaceId,
      ),
    x => [
      [t("Name"), x.name],
      [t("Description"), x.description],
      [t("Services"), number(x.services)],
      [t("Configurations"), number(x.configurations)],
      [t("Open drafts"), number(x.drafts)],
    ],
  );

/** Like the ids that Nacos generates. `crypto.randomUUID` is missing over plain HTTP. */
const newId = (): string =>
  "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, () =>
    (crypto.getRandomValues(new Uint8Array(1))[0]! % 16).toString(16),
  );

/** Nacos refuses these characters. */
function complaintAbout(name: string) {
  const wrong = /[@#$%^&*]/.exec(name)?.[0];
  return wrong && <span class="fails">{sentence("The name can't contain “{0}”.", wrong)}</span>;
}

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
      isReady={!!name && !complaintAbout(name) && isValid && !isTaken}
      taken={t("A namespace with this ID already exists.")}
      act={async () => {
        const { after } = await create({ namespaceId: id, name, description });
        say(sentence("Created {0}", name), after && (() => remove(id, after)));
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
        {complaintAbout(name)}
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

function ChangeNamespace(props: { row: NamespaceRow }) {
  const [row, rebase] = useNamespace(props.row);
  const [name, rename] = useTyped(row.name);
  const [description, describe] = useTyped(row.description);
  return (
    <Ask
      title={sentence("Edit namespace {0}", row.name)}
      confirm={t("Save")}
      isReady={!!name.trim() && !complaintAbout(name)}
      rebase={rebase}
      act={async () => {
        const seen = { name: row.name, versions: [row.version] };
        const { after } = await update({ ...row, name, description }, seen);
        say(sentence("Saved {0}", name), after && (() => update(row, after)));
      }}
    >
      <label class="wide">
        {t("Name")}
        <input class="field" required value={name} onInput={e => rename(e.currentTarget.value)} />
        {complaintAbout(name)}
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

function RemoveNamespace(props: { row: NamespaceRow }) {
  const [row, rebase] = useNamespace(props.row);
  return (
    <Ask
      title={sentence("Delete namespace {0}?", row.name)}
      confirm={t("Delete")}
      isReady={isEmpty(row)}
      rebase={rebase}
      act={async () => {
        await remove(row.namespaceId, { name: row.name, versions: [row.version] });
        say(sentence("Deleted {0}", row.name), () => create(row));
      }}
    >
      <div class="effect">
        <p class="strong">
          {isEmpty(row)
            ? t("This namespace is empty.")
            : t("Only empty namespaces can be deleted.")}
        </p>
        <p class="soft">{t("Clients that still use it will get an empty service list.")}</p>
      </div>
      <Command text={`nacre namespaces remove ${quoted(row.namespaceId)}`} />
    </Ask>
  );
}

const isEmpty = (x: NamespaceRow) => x.services + x.configurations + x.drafts === 0;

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
