/** Creates, edits and deletes MCP servers. */
import { useState } from "preact/hooks";
import { grouped, ungrouped } from "../../frame/place";
import { Choice } from "../../parts/basics";
import { Ask, say } from "../../parts/dialog";
import { CodeField, TextField } from "../../parts/fields";
import { namespaceName } from "../../parts/namespace";
import { useTyped } from "../../parts/rebase";
import { sentence, t } from "../../words/language";
import { complaintAboutObject, indented, membersOf, objectOf } from "./exact-json";
import {
  deleteServer,
  storeServer,
  useServer,
  type McpServer,
  type StoredServer,
} from "./mcp-server";

type Source = "same" | "DIRECT" | "REF";

/** The parameter `endpointSpecification`. Null while the text has the wrong form. */
function endpointOf(source: Source, text: string, namespaceId: string): object | undefined | null {
  if (source === "same") return undefined;
  if (source === "REF") {
    const { group: groupName, name: serviceName } = ungrouped(text);
    return serviceName ? { type: source, data: { namespaceId, groupName, serviceName } } : null;
  }
  const [, transportProtocol, host, given] =
    /^(?:(https?):\/\/)?(\[[^\]]+\]|[^\s/:]+)(?::(\d+))?\/?$/.exec(text) ?? [];
  const port = given ?? { http: "80", https: "443" }[transportProtocol ?? ""];
  if (!host || !port) return null;
  return { type: source, data: { address: host.replace(/^\[|\]$/g, ""), port, transportProtocol } };
}

/** Where the latest version is, as the form takes it. */
function placeOf(server: McpServer | undefined): [Source, string] {
  const ref = server?.remoteServerConfig?.serviceRef;
  if (ref && ref.groupName !== "mcp-endpoints")
    return ["REF", grouped(ref.groupName, ref.serviceName)];
  const x = server?.backendEndpoints[0];
  const host = x?.address.includes(":") ? `[${x.address}]` : x?.address;
  return ["DIRECT", x ? `${x.protocol}://${host!}:${x.port}` : ""];
}

const protocols = ["mcp-streamable", "mcp-sse", "stdio"];

/** Without `old`, it creates a server. */
export function ServerDialog({ namespace, old: first }: { namespace: string; old?: StoredServer }) {
  const [old, rebase] = useServer(first);
  const known = old?.server;
  const [name, setName] = useTyped(known?.name ?? "");
  const [version, setVersion] = useTyped(known?.version ?? "1.0.0");
  const [description, describe] = useTyped(known?.description ?? "");
  const [protocol, setProtocol] = useTyped(known?.protocol ?? protocols[0]!);
  const [isEnabled, enable] = useTyped(known?.enabled ?? true);
  const [exportPath, setPath] = useTyped(known?.remoteServerConfig?.exportPath ?? "/mcp");
  const [local, setLocal] = useTyped(indented(objectOf(membersOf(old?.members.localServerConfig))));
  const [chosenSource, setSource] = useState<Source>("same");
  const [oldSource, oldPlace] = placeOf(known);
  const [place, setPlace] = useTyped(oldPlace);
  const isLocal = protocol === "stdio";
  const isNewVersion = version.trim() !== known?.version;
  // An address belongs to one version, and ends with it.
  const canKeep = !isNewVersion && !!known.remoteServerConfig;
  const source = chosenSource === "same" && !canKeep ? oldSource : chosenSource;
  const endpoint = isLocal ? undefined : endpointOf(source, place.trim(), namespace);
  const complaint = isLocal ? complaintAboutObject(local) : "";
  const isTaken = isNewVersion && !!known?.allVersions.some(x => x.version === version.trim());
  const act = async () => {
    const json = JSON.stringify;
    const remote = {
      ...membersOf(old?.members.remoteServerConfig),
      exportPath: json(exportPath.trim()),
    };
    const changed = {
      name: json(name.trim()),
      version: json(version.trim()),
      description: json(description),
      enabled: json(isEnabled),
      ...(protocol !== known?.protocol && {
        protocol: json(protocol),
        frontProtocol: json(protocol),
      }),
      ...(isLocal
        ? { localServerConfig: local, remoteServerConfig: undefined }
        : { remoteServerConfig: objectOf(remote) }),
    };
    await storeServer(namespace, old, changed, endpoint!);
    say(sentence("Saved {0}", name));
  };
  const sources: [Source, string][] = [
    ["DIRECT", t("Fixed address")],
    ["REF", t("Instances of a service")],
  ];
  return (
    <Ask
      title={
        known
          ? sentence("Edit {0}", known.name)
          : sentence("Create an MCP server in {0}", namespaceName(namespace))
      }
      confirm={known ? t("Save") : t("Create")}
      isReady={endpoint !== null && !complaint && !isTaken}
      rebase={rebase}
      act={act}
    >
      <div class="halves">
        <TextField label={t("Name")} value={name} onChange={setName} isRequired />
        <TextField
          label={t("Version")}
          value={version}
          onChange={setVersion}
          hint={
            known &&
            (isTaken
              ? t("This version already exists.")
              : t("A new number adds a version and makes it the latest."))
          }
          isRequired
        />
      </div>
      <TextField label={t("Description")} value={description} onChange={describe} />
      <Choice
        legend={t("Protocol")}
        options={[...new Set([...protocols, protocol])].map(x => [x, x])}
        value={protocol}
        onChange={setProtocol}
      />
      {isLocal ? (
        <CodeField
          label={t("Local server configuration (JSON)")}
          value={local}
          onChange={setLocal}
          complaint={complaint}
        />
      ) : (
        <>
          <Choice<Source>
            legend={t("Endpoint")}
            options={
              canKeep
                ? [["same", `${t("Unchanged")} ${oldPlace && `(${oldPlace})`}`], ...sources]
                : sources
            }
            value={source}
            onChange={setSource}
          />
          <div class="halves">
            {source !== "same" && (
              <TextField
                label={source === "REF" ? t("Service") : t("Address")}
                hint={
                  source === "REF" ? t("name or group@@name") : t("host:port or https://host:port")
                }
                value={place}
                onChange={setPlace}
                isRequired
              />
            )}
            <TextField label={t("Path")} value={exportPath} onChange={setPath} />
          </div>
        </>
      )}
      {endpoint === null && place && (
        <p class="fails">{t("Enter a host with a port, or a URL without a path.")}</p>
      )}
      <label class="row">
        {" "}
        <input
          type="checkbox"
          checked={isEnabled}
          onChange={e => enable(e.currentTarget.checked)}
        />
        {t("Enabled")}
      </label>
    </Ask>
  );
}

export function DeleteServerDialog(props: { old: StoredServer }) {
  const [old, rebase] = useServer(props.old);
  const { name, namespaceId, version: latest, allVersions } = old.server;
  const [version, choose] = useState(allVersions.length > 1 ? latest : "");
  return (
    <Ask
      title={sentence("Delete {0} from {1}?", name, namespaceName(namespaceId))}
      confirm={t("Delete")}
      kind="harm"
      rebase={rebase}
      act={async () => {
        await deleteServer(old, version || undefined);
        say(sentence("Deleted {0}.", `${name} ${version}`.trim()));
      }}
    >
      {allVersions.length > 1 && (
        <Choice
          legend={t("Version")}
          options={[
            ...allVersions.map((x): [string, string] => [x.version, x.version]),
            ["", t("All versions")],
          ]}
          value={version}
          onChange={choose}
        />
      )}
      <p class="effect">{t("Its tools and its address are deleted too. This can't be undone.")}</p>
    </Ask>
  );
}
