/** What differs between two namespaces. */
import type { Namespaces } from "../../api/answers";
import { useLive } from "../../api/live";
import type { Page } from "../../frame/frame";
import { go, namespaceOf, to, ungrouped } from "../../frame/place";
import { Button, Head } from "../../parts/basics";
import { namespaceOptions } from "../../parts/namespace";
import { Waiting } from "../../parts/waiting";
import { t } from "../../words/language";
import { CompareList } from "./compare-list";
import { CompareOne } from "./compare-one";

/** The address of a comparison. The texts of `left` can be changed there. */
export const toCompare = (left: string, right: string, config?: string): string =>
  to("compare", "", { ns: left, to: right, config });

/** The two namespaces, and a button that swaps them. */
export function Sides({
  left,
  right,
  config,
  namespaces,
}: {
  left: string;
  right: string;
  config?: string;
  namespaces: Namespaces["namespaces"];
}) {
  const side = (label: string, value: string, onChange: (x: string) => void) => (
    <label class="row nowrap">
      <span class="soft">{label}</span>
      <select class="field" value={value} onChange={e => onChange(e.currentTarget.value)}>
        {namespaceOptions(namespaces)}
      </select>
    </label>
  );
  return (
    <>
      {side(t("Between"), left, x => go(toCompare(x, right, config)))}
      {side(t("and"), right, x => go(toCompare(left, x, config)))}
      <Button kind="quiet" onClick={() => go(toCompare(right, left, config))}>
        {t("Swap")}
      </Button>
    </>
  );
}

export const ComparePage: Page = ({ place }) => {
  const known = useLive<Namespaces>("nacre/admin/namespaces");
  const left = namespaceOf(place);
  const all = known.answer?.namespaces;
  const others = [...(all ?? [])]
    .filter(x => x.namespaceId !== left)
    .sort((a, b) => b.configurations - a.configurations);
  const right = place.query.get("to") ?? others[0]?.namespaceId;
  const config = place.query.get("config");
  if (!all || !right)
    return (
      <>
        <Head
          title={t("Compare namespaces")}
          answer={all && t("There is only one namespace, so there is nothing to compare.")}
        />
        {!all && <Waiting of={known} />}
      </>
    );
  const sides = <Sides left={left} right={right} namespaces={all} {...(config && { config })} />;
  if (!config) return <CompareList left={left} right={right} sides={sides} />;
  const { group, name: dataId } = ungrouped(config);
  return (
    <CompareOne
      key={`${left} ${right} ${config}`}
      left={{ namespace: left, group, dataId }}
      right={{ namespace: right, group, dataId }}
      sides={sides}
    />
  );
};
