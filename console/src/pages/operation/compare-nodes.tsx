/** Finds out whether all nodes have the same instances of a service. */
import { useState } from "preact/hooks";
import { useLive } from "../../api/live";
import type { Fields } from "../../api/node";
import { namespaceNow, ungrouped } from "../../frame/place";
import { NodeLink, Section, ServiceLink, State } from "../../parts/basics";
import { namespaceName } from "../../parts/namespace";
import { phrase, plural, sentence, t } from "../../words/language";

/** `nacre/admin/cluster/differing` */
export interface Differing {
  equal: boolean;
  services: { namespaceId: string; service: string; nodes: string[] }[];
}

interface Difference {
  equal: boolean;
  records: number;
  nodes: { node: string; answered: boolean; equal?: boolean; records?: number }[];
}

export function CompareNodes({ differing }: { differing: Differing | undefined }) {
  const [name, write] = useState("");
  const [compared, compare] = useState<Fields>();
  const known = useLive<Difference>(compared && "nacre/admin/cluster/diff", compared);
  const result = known.answer ?? known.refusal?.message;
  return (
    <Section title={t("Compare a service across nodes")}>
      <form
        class="row"
        onSubmit={e => {
          e.preventDefault();
          compare({ service: name, namespaceId: namespaceNow() });
        }}
      >
        <input
          class="field"
          required
          aria-label={t("Service")}
          placeholder={sentence("Service in {0}", namespaceName(namespaceNow()))}
          value={name}
          onInput={e => write(e.currentTarget.value)}
        />
        <button class="button" type="submit">
          {t("Compare nodes")}
        </button>
      </form>
      <div role="status">{result !== undefined && <Result result={result} />}</div>
      {differing && differing.services.length > 0 && (
        <ul class="list">
          {differing.services.map(x => {
            const { group, name: service } = ungrouped(x.service);
            return (
              <li key={`${x.namespaceId} ${x.service}`}>
                {phrase(
                  "{0} differs on {1}",
                  <ServiceLink namespace={x.namespaceId} group={group} name={service} />,
                  x.nodes.flatMap((y, i) => [i > 0 && ", ", <NodeLink key={y} address={y} />]),
                )}
              </li>
            );
          })}
        </ul>
      )}
    </Section>
  );
}

function Result({ result }: { result: Difference | string }) {
  if (typeof result === "string") return <State kind="fails">{result}</State>;
  const silent = result.nodes.filter(x => !x.answered).length;
  if (result.equal && result.records === 0)
    return <State kind="idle">{t("No node has instances of this service.")}</State>;
  if (result.equal)
    return (
      <State kind="works">
        {phrase("All nodes have the same {0}", plural(result.records, "client"))}
      </State>
    );
  if (silent > 0)
    return <State kind="warns">{phrase("{0} did not respond", plural(silent, "node"))}</State>;
  return (
    <State kind="fails">
      {phrase(
        "Instances differ on {0}",
        result.nodes.filter(x => !x.equal).map(x => <NodeLink key={x.node} address={x.node} />),
      )}
    </State>
  );
}
