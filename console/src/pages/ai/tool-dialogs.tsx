/** Adds, edits and deletes the tools of an MCP server. */
import { useState } from "preact/hooks";
import { Ask, say } from "../../parts/dialog";
import { CodeField, TextField } from "../../parts/fields";
import { useTyped } from "../../parts/rebase";
import { sentence, t } from "../../words/language";
import { complaintAboutObject, indented, membersOf, objectOf } from "./exact-json";
import { storeTools, toolsOf, useServer, type StoredServer, type Tool } from "./mcp-server";

const placeOf = (old: StoredServer, name: string | undefined): number =>
  (old.server.toolSpec?.tools ?? []).findIndex(x => x.name === name);

/** @param tool undefined adds one */
export function ToolDialog({ old: first, tool }: { old: StoredServer; tool?: Tool }) {
  const [old, rebase] = useServer(first);
  const tools = toolsOf(old);
  const at = placeOf(old, tool?.name);
  // A tool that somebody else has deleted keeps its fields.
  const members = membersOf(tools[at] ?? toolsOf(first)[placeOf(first, tool?.name)]);
  const [typed, setName] = useState(tool?.name ?? "");
  const [description, describe] = useTyped(
    (old.server.toolSpec?.tools?.[at] ?? tool)?.description ?? "",
  );
  const [schema, setSchema] = useTyped(
    indented(members.inputSchema ?? '{"type":"object","properties":{}}'),
  );
  const name = typed.trim();
  const isTaken = ![-1, at].includes(placeOf(old, name));
  const complaint = complaintAboutObject(schema);
  const act = async () => {
    const next = objectOf({
      ...members,
      name: JSON.stringify(name),
      description: JSON.stringify(description),
      inputSchema: schema,
    });
    await storeTools(
      old,
      at < 0 ? [...tools, next] : tools.map((x, i) => (i === at ? next : x)),
      tool && [tool.name, name],
    );
    say(sentence("Saved {0}", name));
  };
  return (
    <Ask
      title={
        tool ? sentence("Edit {0}", tool.name) : sentence("Add a tool to {0}", old.server.name)
      }
      confirm={t("Save")}
      isReady={!!name && !isTaken && !complaint}
      rebase={rebase}
      act={act}
    >
      <TextField
        label={t("Name")}
        value={typed}
        onChange={setName}
        hint={isTaken ? t("A tool with this name already exists.") : undefined}
      />
      <TextField label={t("Description")} value={description} onChange={describe} />
      <CodeField
        label={t("Input schema (JSON)")}
        value={schema}
        onChange={setSchema}
        complaint={complaint}
      />
    </Ask>
  );
}

export function DeleteToolDialog(props: { old: StoredServer; tool: Tool }) {
  const [old, rebase] = useServer(props.old);
  const { name } = props.tool;
  return (
    <Ask
      title={sentence("Delete {0} from {1}?", name, old.server.name)}
      confirm={t("Delete")}
      kind="harm"
      rebase={rebase}
      act={async () => {
        await storeTools(
          old,
          toolsOf(old).filter((_, i) => i !== placeOf(old, name)),
          [name],
        );
        say(sentence("Deleted {0}.", name));
      }}
    >
      <p class="effect">{t("Clients will no longer see this tool. This can't be undone.")}</p>
    </Ask>
  );
}
