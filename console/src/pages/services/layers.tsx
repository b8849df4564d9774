/** Every value of an instance in its three layers. */
import { toAddress } from "../../frame/place";
import { NodeLink } from "../../parts/basics";
import { phrase, t } from "../../words/language";
import type { Instance } from "./answers";
import { partsOf } from "./names";

interface Line {
  name: string;
  reported: string;
  /** Undefined if nobody has changed it. */
  changed: string | undefined;
  returned: string | undefined;
}

const stateOf = (isEnabled: boolean) => (isEnabled ? t("online") : t("offline"));

function linesOf({ reported, override, consumers }: Instance): Line[] {
  const other = override?.metadata ?? {};
  const keys = [...new Set([...Object.keys(reported.metadata), ...Object.keys(other)])];
  return [
    {
      name: t("Status"),
      reported: stateOf(reported.enabled),
      changed:
        override && override.enabled !== reported.enabled ? stateOf(override.enabled) : undefined,
      returned: consumers ? stateOf(true) : undefined,
    },
    {
      name: t("Health"),
      reported: reported.healthy ? t("healthy") : t("unhealthy"),
      changed: undefined,
      returned: (consumers && (consumers.healthy ? t("healthy") : t("unhealthy"))) || undefined,
    },
    {
      name: t("Weight"),
      reported: String(reported.weight),
      changed:
        override && override.weight !== reported.weight ? String(override.weight) : undefined,
      returned: consumers ? String(consumers.weight) : undefined,
    },
    ...keys.map(name => ({
      name,
      reported: reported.metadata[name] ?? "",
      changed: other[name],
      returned: consumers?.metadata[name],
    })),
  ];
}

export function Layers({ of: x }: { of: Instance }) {
  return (
    <div class="stack">
      <div class="layers">
        <span class="corner" />
        <span class="layer layer-reported">{t("Registered")}</span>
        <span class="layer layer-changed">{t("Override")}</span>
        <span class="layer layer-returned">{t("Returned")}</span>
        {linesOf(x).map(({ name, reported, changed, returned }) => [
          <span class="faint">{name}</span>,
          changed === undefined ? <span>{reported}</span> : <del>{reported}</del>,
          <span class="person">{changed}</span>,
          <span class="strong">{returned ?? "–"}</span>,
        ])}
      </div>
      <p class="soft">
        {x.node &&
          (x.ephemeral
            ? phrase("Responsible node: {0}.", <NodeLink address={x.node} />)
            : phrase("Health checks run on {0}.", <NodeLink address={x.node} />))}{" "}
        <a href={toAddress(partsOf(x.instance).ip)}>{t("View address details")}</a>
      </p>
    </div>
  );
}
