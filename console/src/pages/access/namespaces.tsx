/** Which namespaces are there, and what do they contain? */
import { useState } from "preact/hooks";
import type { NamespaceRow, Namespaces } from "../../api/answers";
import { useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { change } from "../../api/node";
import type { Page } from "../../frame/frame";
import { namespaceOf, to } from "../../frame/place";
import { Act } from "../../parts/act";
import { Command, Head, quoted, Terminal } from "../../parts/basics";
import { Ask, openDialog, say } from "../../parts/dialog";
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

function CreateNamespace() {
  const { answer } = useLive<Namespaces>("nacre/admin/namespaces");
  const [id, setId] = useState("");
  const [description, describe] = useState("");
  const isTaken = !!answer?.namespaces.some(x => x.namespaceId === id);
  return (
    <Ask
      title={t("Create a namespace")}
      confirm={t("Create")}
      isReady={!!id && !isTaken}
      act={async () => {
        await create({ namespaceId: id, name: id, description });
        say(sentence("{0} was created", id), () => remove(id));
      }}
    >
      <label class="wide">
        {t("Name")}
        <input
          class="field"
          required
          maxLength={128}
          pattern="[A-Za-z0-9_\-]+"
          spellcheck={false}
          onInput={e => setId(e.currentTarget.value)}
        />
        <span class={isTaken ? "fails" : "soft"}>
          {isTaken
            ? t("There is a namespace with this name.")
            : t(
                "Clients use it as the id, and you can't change it later. Letters, digits, - and _.",
              )}
        </span>
      </label>
      <label class="wide">
        {t("Description")}
        <input class="field" onInput={e => describe(e.currentTarget.value)} />
      </label>
      <Command text={`nacre namespaces add ${quoted(id || "NAME")}`} />
    </Ask>
  );
}

function ChangeNamespace({ row }: { row: NamespaceRow }) {
  const [name, rename] = useState(row.name);
  const [description, describe] = useState(row.description);
  return (
    <Ask
      title={sentence("Change the namespace {0}", row.name)}
      confirm={t("Change")}
      isReady={!!name.trim()}
      act={async () => {
        await update({ ...row, name, description });
        say(sentence("{0} was changed", name), () => update(row));
      }}
    >
      <label class="wide">
        {t("Shown name")}
        <input class="field" required value={name} onInput={e => rename(e.currentTarget.value)} />
        <span class="soft">
          {phrase("Clients continue to use the id {0}.", <code>{row.namespaceId}</code>)}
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
    title={sentence("Remove the namespace {0}?", row.name)}
    confirm={t("Remove")}
    act={async () => {
      await remove(row.namespaceId);
      say(sentence("{0} was removed", row.name), () => create(row));
    }}
  >
    <div class="effect">
      <p class="strong">{t("It is empty.")}</p>
      <p class="soft">
        {t("Clients that still name it in their settings get an empty list of services.")}
      </p>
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
          "{0}. You see {1} on the other pages.",
          plural(rows.length, "namespace"),
          <strong>{namespaceOf(place)}</strong>,
        )}
        actions={
          me.admin && (
            <Act kind="main" onClick={() => openDialog(<CreateNamespace />)}>
              {t("Create a namespace…")}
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
            cell: x => <a href={to("services", "", { ns: x.namespaceId })}>{x.name}</a>,
            by: x => x.name,
          },
          {
            title: t("Id for clients"),
            cell: x =>
              x.namespaceId === "public" ? (
                <span class="faint">{t("empty, the default")}</span>
              ) : (
                <code>{x.namespaceId}</code>
              ),
          },
          {
            title: t("Description"),
            phone: "whole",
            cell: x => <span class="soft">{x.description || "–"}</span>,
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
                      {t("Change…")}
                    </Act>
                    <Act
                      kind="tiny"
                      disabled={!isEmpty(x)}
                      title={
                        isEmpty(x) ? undefined : t("Only an empty namespace can be removed here.")
                      }
                      onClick={() => openDialog(<RemoveNamespace row={x} />)}
                    >
                      {t("Remove…")}
                    </Act>
                  </>
                )}
              </div>
            ),
          },
        ]}
      />
      <p class="soft">{t("Clients of one namespace never see the services of another.")}</p>
      <Terminal commands={["nacre namespaces"]} />
    </>
  );
};
