/** What needs attention in the whole cluster. */
import type { ComponentChildren } from "preact";
import type { Problem, Status } from "../../api/answers";
import { answersOf, type AllNodes } from "../../api/node";
import { to } from "../../frame/place";
import { ButtonLink, NodeLink, Notice, WithLinks } from "../../parts/basics";
import { t } from "../../words/language";

/** A node can have the same problem with several sites, and it also reports those of its peers. */
const keyOf = (x: Problem) => `${x.name} ${x.name.startsWith("site-") ? x.what : x.node}`;

/** The problems that any node reports, errors first. Several nodes report the same ones. */
export function problemsOf(all: AllNodes<Status> | undefined, own: Status): Problem[] {
  const found = new Map<string, Problem>();
  for (const x of [own, ...answersOf(all).map(x => x.answer)].flatMap(x => x.problems))
    if (!found.has(keyOf(x))) found.set(keyOf(x), x);
  return [...found.values()].sort(
    (a, b) => Number(b.severity === "error") - Number(a.severity === "error"),
  );
}

export const Problems = ({
  problems,
  children,
}: {
  problems: Problem[];
  children?: ComponentChildren;
}) => (
  <div class="notices">
    {problems.map(x => (
      <Notice
        key={keyOf(x)}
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
            <ButtonLink kind="tiny" href={to("node", x.node)}>
              {t("View")}
            </ButtonLink>
          )
        }
      />
    ))}
    {children}
  </div>
);
