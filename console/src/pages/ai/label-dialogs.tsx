/** Adds, moves and removes the labels of a prompt, skill or AgentSpec. */
import { useState } from "preact/hooks";
import { Ask, say } from "../../parts/dialog";
import { TextField } from "../../parts/fields";
import { useBase } from "../../parts/rebase";
import { sentence, t } from "../../words/language";
import {
  latestLabel,
  moveLabel,
  readResource,
  type Resource,
  type ResourceName,
} from "./resources";

interface Props {
  of: ResourceName;
  resource: Resource;
}

export const useLabels = ({ of, resource }: Props) =>
  useBase(
    resource,
    () => readResource(of),
    x => [...x.labels],
  );

export const VersionField = (x: {
  label: string;
  all: string[];
  value: string | undefined;
  onChange: (version: string) => void;
}) => (
  <label class="wide">
    {x.label}
    <select class="field" value={x.value} onChange={e => x.onChange(e.currentTarget.value)}>
      {x.all.map(version => (
        <option key={version}>{version}</option>
      ))}
    </select>
  </label>
);

/** What changes for clients when this version becomes the latest. */
export const LatestEffect = ({ of: x, version }: { of: Resource; version: string }) =>
  x.isEnabled && x.latest ? (
    <p class="effect">
      {sentence(
        "Clients that ask for no version or label will get {0} instead of {1}.",
        version,
        x.latest,
      )}
    </p>
  ) : null;

/** @param label undefined adds one */
export function LabelDialog(props: Props & { label?: string }) {
  const { of, label: known } = props;
  const [resource, rebase] = useLabels(props);
  const from = known && resource.labels.get(known);
  const online = resource.versions.filter(x => x.status === "online").map(x => x.version);
  const [typed, setTyped] = useState("");
  const [version, choose] = useState(online.find(x => x !== from) ?? online[0] ?? "");
  const label = known ?? typed.trim();
  const isTaken = !known && resource.labels.has(label);
  const act = async () => {
    await moveLabel(of, label, from, version);
    say(sentence("{0} now points to {1}.", label, version), () =>
      moveLabel(of, label, version, from),
    );
  };
  return (
    <Ask
      title={
        known
          ? sentence("Move the label {0} of {1}", known, of.name)
          : sentence("Add a label to {0}", of.name)
      }
      confirm={known ? t("Move") : t("Add")}
      isReady={!isTaken && version !== from}
      rebase={rebase}
      act={act}
    >
      {!known && (
        <TextField
          label={t("Label")}
          value={typed}
          onChange={setTyped}
          hint={isTaken ? t("This label already exists.") : undefined}
          isRequired
        />
      )}
      <VersionField label={t("Version")} all={online} value={version} onChange={choose} />
      {from && version !== from && (
        <p class="effect">
          {sentence(
            label === latestLabel
              ? "Clients that ask for no version or label will get {0} instead of {1}."
              : "Clients that ask for this label will get {0} instead of {1}.",
            version,
            from,
          )}
        </p>
      )}
    </Ask>
  );
}

export function RemoveLabelDialog(props: Props & { label: string }) {
  const { of, label } = props;
  const [resource, rebase] = useLabels(props);
  const from = resource.labels.get(label);
  return (
    <Ask
      title={sentence("Remove the label {0} of {1}?", label, of.name)}
      confirm={t("Remove")}
      kind="harm"
      isReady={!!from}
      rebase={rebase}
      act={async () => {
        await moveLabel(of, label, from, undefined);
        say(sentence("Removed the label {0}.", label), () => moveLabel(of, label, undefined, from));
      }}
    >
      <p class="effect">
        {of.kind === "skill"
          ? t("Clients that ask for this label will get an error.")
          : t("Clients that ask for this label will get the latest version.")}
      </p>
    </Ask>
  );
}
