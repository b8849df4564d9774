/** An address that uses most of a limit. */
import { useLive } from "../../api/live";
import { answersOf, type AllNodes } from "../../api/node";
import { to } from "../../frame/place";
import { Section } from "../../parts/basics";
import { phrase, t } from "../../words/language";

interface Limit {
  name: string;
  key: string;
  max: number;
  largest?: { who: string; use: number };
}

export interface Greed {
  key: string;
  max: number;
  use: number;
}

/** Below this part of the limit, it is of no interest who uses most. */
const interestingPart = 0.1;

export function useGreed(ip: string): Greed | undefined {
  const { answer } = useLive<AllNodes<{ limits: Limit[] }>>(ip ? "nacre/admin/limits" : undefined, {
    node: "all",
  });
  for (const { answer: own } of answersOf(answer))
    for (const { name, key, max, largest } of own.limits)
      if (name === "HTTP connections" && largest?.who === ip && largest.use > interestingPart * max)
        return { key, max, use: largest.use };
  return undefined;
}

export const Greedy = ({ of: x }: { of: Greed }) => (
  <Section title={t("Recommendations")}>
    <ul class="list">
      <li>{t("Enable keep-alive in the client, so that it reuses its connections.")}</li>
      <li>
        {phrase("If it is a proxy for many clients, raise {0}.", <code>{x.key}</code>)}{" "}
        <a href={to("node")}>{t("View limits")}</a>
      </li>
    </ul>
  </Section>
);
