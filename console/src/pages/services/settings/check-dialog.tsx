/** Changes how the node checks the persistent instances of a cluster. */
import { useMe } from "../../../api/me";
import type { Fields } from "../../../api/node";
import { Choice, Command } from "../../../parts/basics";
import { Ask, say } from "../../../parts/dialog";
import { useTyped } from "../../../parts/rebase";
import { sentence, t } from "../../../words/language";
import type { Cluster, HealthCheck, ServiceDetails } from "../answers";
import { curl } from "../curl";
import { fieldsOf, type ServiceId } from "../names";
import { store, useSettings } from "./stored";

type Kind = "TCP" | "HTTP" | "MYSQL" | "NONE";

const path = "v3/admin/ns/cluster";

const fieldsFor = (service: ServiceId, x: Cluster): Fields => ({
  ...fieldsOf(service),
  clusterName: x.clusterName,
  checkPort: x.healthyCheckPort,
  useInstancePort4Check: x.useInstancePortForCheck,
  healthChecker: JSON.stringify(x.healthChecker),
  metadata: JSON.stringify(x.metadata),
});

/** What each kind of check does. */
function aboutKind(kind: Kind): string {
  switch (kind) {
    case "TCP":
      return t("Healthy if the port accepts a connection.");
    case "HTTP":
      return t("Healthy if the path returns the expected status within 500 ms.");
    case "MYSQL":
      return t("Healthy if the server accepts writes, or if the command succeeds.");
    case "NONE":
      return t("Health only changes when you set it.");
  }
}

/** The fields that only this kind of check has. */
function checkerOf(kind: Kind, x: HealthCheck): HealthCheck {
  if (kind === "HTTP")
    return {
      type: kind,
      path: x.path ?? "/",
      headers: x.headers ?? "",
      expectedResponseCode: x.expectedResponseCode ?? 200,
    };
  if (kind === "MYSQL")
    return { type: kind, user: x.user ?? "", pwd: x.pwd ?? "", cmd: x.cmd ?? "" };
  return { type: kind };
}

export function CheckDialog(props: { service: ServiceId; details: ServiceDetails; of: Cluster }) {
  const { service } = props;
  const me = useMe();
  const [details, rebase] = useSettings(service, props.details);
  const cluster = details.clusterMap[props.of.clusterName] ?? props.of;
  const [draft, edit] = useTyped(cluster);
  const kind = draft.healthChecker.type as Kind;
  const next = { ...draft, healthChecker: checkerOf(kind, draft.healthChecker) };
  const setChecker = (x: Partial<HealthCheck>) =>
    edit({ ...draft, healthChecker: { ...draft.healthChecker, ...x } });
  // The node never shows a password, so an earlier one can't be restored.
  const canUndo =
    !cluster.healthChecker.pwd || cluster.healthChecker.pwd === next.healthChecker.pwd;
  return (
    <Ask
      title={sentence("Edit health check of {0}", service.name)}
      confirm={t("Save")}
      rebase={rebase}
      act={async () => {
        const undo = await store(service, details, path, [
          fieldsFor(service, cluster),
          fieldsFor(service, next),
        ]);
        say(sentence("{0}: health check changed", service.name), canUndo ? undo : undefined);
      }}
    >
      <Choice<Kind>
        legend={t("Check type")}
        options={[
          ["TCP", "TCP"],
          ["HTTP", "HTTP"],
          ["MYSQL", "MySQL"],
          ["NONE", t("none")],
        ]}
        value={kind}
        onChange={type => setChecker({ type })}
      />
      <p class="effect" role="status">
        {aboutKind(kind)}
      </p>
      {kind !== "NONE" && <PortFields value={draft} onChange={edit} />}
      {kind === "HTTP" && <HttpFields value={next.healthChecker} onChange={setChecker} />}
      {kind === "MYSQL" && <MysqlFields value={next.healthChecker} onChange={setChecker} />}
      <Command
        text={curl(
          "PUT",
          path,
          fieldsFor(service, {
            ...next,
            healthChecker: next.healthChecker.pwd
              ? { ...next.healthChecker, pwd: "…" }
              : next.healthChecker,
          }),
          me.authentication,
        )}
      />
    </Ask>
  );
}

function PortFields({ value, onChange }: { value: Cluster; onChange: (x: Cluster) => void }) {
  return (
    <>
      <Choice
        legend={t("Port")}
        options={[
          ["instance", t("Instance port")],
          ["other", t("Custom port")],
        ]}
        value={value.useInstancePortForCheck ? "instance" : "other"}
        onChange={x => onChange({ ...value, useInstancePortForCheck: x === "instance" })}
      />
      {!value.useInstancePortForCheck && (
        <input
          class="field"
          type="number"
          required
          min={1}
          max={65_535}
          aria-label={t("Port")}
          value={value.healthyCheckPort}
          onInput={e => onChange({ ...value, healthyCheckPort: Number(e.currentTarget.value) })}
        />
      )}
    </>
  );
}

interface CheckerFields {
  value: HealthCheck;
  onChange: (x: Partial<HealthCheck>) => void;
}

const HttpFields = ({ value, onChange }: CheckerFields) => (
  <>
    <label class="wide">
      {t("Path")}
      <input
        class="field"
        required
        pattern="/.*"
        value={value.path}
        onInput={e => onChange({ path: e.currentTarget.value })}
      />
    </label>
    <label class="wide">
      {t("Expected status")}
      <input
        class="field"
        type="number"
        required
        min={100}
        max={599}
        value={value.expectedResponseCode}
        onInput={e => onChange({ expectedResponseCode: Number(e.currentTarget.value) })}
      />
    </label>
    <label class="wide">
      {t("Headers")}
      <input
        class="field"
        placeholder="X-Check:1|Accept:*/*"
        value={value.headers}
        onInput={e => onChange({ headers: e.currentTarget.value })}
      />
    </label>
  </>
);

const MysqlFields = ({ value, onChange }: CheckerFields) => (
  <>
    <label class="wide">
      {t("User")}
      <input
        class="field"
        autocomplete="off"
        value={value.user}
        onInput={e => onChange({ user: e.currentTarget.value })}
      />
    </label>
    <label class="wide">
      {t("Password")}
      <input
        class="field"
        type="password"
        autocomplete="new-password"
        value={value.pwd}
        onInput={e => onChange({ pwd: e.currentTarget.value })}
      />
    </label>
    <p class="soft">{t("Use an account without a password or privileges.")}</p>
    <label class="wide">
      {t("Command")}
      <input
        class="field"
        placeholder={t("Default: the server must be writable")}
        value={value.cmd}
        onInput={e => onChange({ cmd: e.currentTarget.value })}
      />
    </label>
  </>
);
