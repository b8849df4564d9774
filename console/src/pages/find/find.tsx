/** The start page: is everything all right, and where is what you look for? */
import type { Status } from "../../api/answers";
import { useConnection, useLive } from "../../api/live";
import { useMe } from "../../api/me";
import { completeAnswersOf, type AllNodes } from "../../api/node";
import type { Page } from "../../frame/frame";
import { to } from "../../frame/place";
import { Seek } from "../../frame/seek";
import { Figure, Section, Terminal } from "../../parts/basics";
import { Waiting } from "../../parts/waiting";
import { byCount, bytes, number, phrase, plural, t } from "../../words/language";
import type { Rollouts } from "../configurations/rollouts";
import { NodeChart, type Charts } from "../operation/charts";
import { doubtAbout, isUnready, Problems } from "../operation/problems";
import { awaitsApproval, type Drafts } from "../review/model";
import { OutageNotices, outagesOf, ReviewNotices, RolloutList, type Outages } from "./attention";
import { ChangeList, type Changes } from "./changes";
import { FirstHour } from "./first-hour";
import { overviewReads } from "./reads";

function Answer({
  status,
  doubt,
  problems,
  isKnown,
}: {
  status: Status;
  doubt: string | undefined;
  problems: number;
  isKnown: boolean;
}) {
  const all = status.members.length;
  const up = status.members.filter(x => x.state === "UP").length;
  const drained = status.members.filter(x => x.state === "DRAINED").length;
  const rest =
    problems > 0
      ? phrase(
          byCount(problems, "{0} needs attention.", "{0} need attention."),
          plural(problems, "issue"),
        )
      : isKnown && !doubt && t("Nothing needs attention.");
  const down = (count: number) =>
    phrase(byCount(count, "{0} of {1} nodes is down.", "{0} of {1} nodes are down."), count, all);

  if (
    !isUnready(status) &&
    status.problems.some(x => x.name === "no-leader" && x.node === status.self)
  )
    return phrase(
      "{0} Service discovery still works, but configurations can't be changed.",
      <span class="fails">{up < all ? down(all - up) : t("The cluster has no leader.")}</span>,
    );
  if (!isUnready(status) && up + drained < all)
    return (
      <>
        <span class="fails">{down(all - up - drained)}</span>{" "}
        {t("The remaining nodes have taken over.")}
      </>
    );
  return (
    <>
      <span class={doubt ? "fails" : "works"}>
        {doubt ??
          (all === 1 ? t("The node is healthy.") : phrase("All {0} nodes are healthy.", all))}
      </span>{" "}
      {rest}
    </>
  );
}

export const FindPage: Page = () => {
  const me = useMe();
  const all = useLive<AllNodes<Status>>(overviewReads.allNodes);
  const status = useLive<Status>(overviewReads.status);
  const changes = useLive<Changes>(overviewReads.changes);
  const charts = useLive<Charts>(overviewReads.charts);
  const unavailable = useLive<AllNodes<Outages>>(overviewReads.outages).answer;
  const drafts = useLive<Drafts>(overviewReads.drafts).answer?.drafts;
  const rollouts = useLive<Rollouts>(overviewReads.rollouts).answer?.rollouts ?? [];
  const { isLost } = useConnection();

  const now = status.answer;
  if (!now) return <Waiting of={status} />;
  const outages = outagesOf(unavailable);
  const isNew = now.services === 0 && outages.found === 0 && changes.answer?.changes.length === 0;
  const { problems } = now;
  const doubt = doubtAbout(now);
  if (isNew && now.ready && !doubt)
    return (
      <FirstHour status={now}>{problems.length > 0 && <Problems problems={problems} />}</FirstHour>
    );
  const pending = drafts?.filter(awaitsApproval) ?? [];
  const issues = problems.length + outages.found + pending.length;
  const isKnown = !!completeAnswersOf(unavailable) && !!drafts;
  const nodes = now.mode === "standalone" ? [now] : completeAnswersOf(all.answer);
  const clients = nodes ? number(nodes.reduce((sum, x) => sum + x.grpcConnections, 0)) : "–";
  return (
    <>
      <div class="stack opening">
        <h1 class="sr" tabIndex={-1}>
          {t("Overview")}
        </h1>
        <p class="answer">
          {isLost ? (
            t("The current status is unknown.")
          ) : (
            <Answer status={now} doubt={doubt} problems={issues} isKnown={isKnown} />
          )}
        </p>
        <div class="seek">
          <Seek isLarge />
        </div>
      </div>
      <div class="columns">
        <div class="stack loose">
          {issues > 0 && (
            <Section title={t("Needs attention")}>
              <Problems problems={problems}>
                <OutageNotices of={outages} />
                <ReviewNotices drafts={pending} />
              </Problems>
            </Section>
          )}
          {rollouts.length > 0 && (
            <Section title={t("Open rollouts")}>
              <RolloutList rollouts={rollouts} />
            </Section>
          )}
          <Section title={t("Recent changes")}>
            {changes.answer ? (
              <ChangeList changes={changes.answer.changes} />
            ) : (
              <Waiting of={changes} />
            )}
          </Section>
        </div>
        <div class="stack loose">
          <dl class="figures pairs">
            <Figure name={t("Services")}>
              <a href={to("services")}>{number(now.services)}</a>
            </Figure>
            <Figure name={t("Instances")}>{number(now.instances)}</Figure>
            <Figure name={t("Clients")}>
              {me.admin ? <a href={to("clients")}>{clients}</a> : clients}
            </Figure>
            {now.disk.freeBytes !== undefined && (
              <Figure name={t("Free disk space")}>{bytes(now.disk.freeBytes)}</Figure>
            )}
          </dl>
          {charts.answer && (
            <>
              <NodeChart charts={charts.answer} name="requests" />
              <NodeChart charts={charts.answer} name="push" />
            </>
          )}
        </div>
      </div>
      <Terminal commands={["nacre status", "nacre find NAME"]} />
    </>
  );
};
