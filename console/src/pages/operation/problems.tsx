/** What needs attention in the whole cluster. */
import type { ComponentChildren } from "preact";
import type { Problem, Status } from "../../api/answers";
import { to } from "../../frame/place";
import { ButtonLink, NodeLink, Notice, WithLinks } from "../../parts/basics";
import { t } from "../../words/language";

export const isDrained = (x: Status): boolean =>
  x.members.some(y => y.address === x.self && y.state === "DRAINED");

/** A drained node is not ready either, but an operator wants that. */
export const isUnready = (x: Status): boolean => !x.ready && !isDrained(x);

/** The page that shows the cause. A remedy that lists services has their namespace. */
function placeOf(x: Problem): string {
  const found = /^nacre services .*-n (\S+)/.exec(x.remedy)?.[1];
  return found
    ? to("services", "", found === "NAMESPACE" ? {} : { ns: found })
    : to("node", x.node);
}

/** Why a page can't call the nodes healthy, or nothing if it can. */
export function doubtAbout(own: Status): string | undefined {
  if (isUnready(own)) return t("This node is not ready.");
  if (own.healthy && !own.problems.some(x => x.severity === "error")) return undefined;
  return own.mode === "cluster" ? t("The cluster is not healthy.") : t("The node is not healthy.");
}

export const Problems = ({
  problems,
  children,
}: {
  problems: Problem[];
  children?: ComponentChildren;
}) => (
  <div class="notices">
    {problems.map((x, i) => (
      <Notice
        key={i}
        kind={x.severity === "error" ? "fails" : "warns"}
        title={
          <span class="first">
            {" "}
            {x.node && !x.what.includes(x.node) && (
              <>
                <NodeLink address={x.node} />
                {": "}
              </>
            )}
            <WithLinks text={x.what} />
          </span>
        }
        text={x.remedy.startsWith("nacre") ? x.remedy : <span class="first">{x.remedy}</span>}
        action={
          x.node && (
            <ButtonLink kind="tiny" href={placeOf(x)}>
              {t("View")}
            </ButtonLink>
          )
        }
      />
    ))}
    {children}
  </div>
);
