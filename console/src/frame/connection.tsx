/** Lines above a page: no answer from the node, or nothing can be changed. */
import { useEffect, useState } from "preact/hooks";
import type { Status } from "../api/answers";
import { lastAnswerAt, refresh, setPaused, type Connection } from "../api/live";
import { Button, ButtonLink } from "../parts/basics";
import { byCount, clock, duration, phrase, sentence, t } from "../words/language";
import { to } from "./place";

/** The time, updated every second. */
function useNow(): number {
  const [now, tick] = useState(Date.now());
  useEffect(() => {
    const timer = setInterval(() => tick(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return now;
}

const ageText = (now: number): string =>
  sentence(
    "Last updated {0} ago, at {1}.",
    duration(Math.max(1000, now - lastAnswerAt())),
    clock(lastAnswerAt()),
  );

export function LostLine({ connection, self }: { connection: Connection; self: string }) {
  const now = useNow();
  const left = connection.nextTry - now;
  return (
    <div class="lost row apart">
      <span>
        <strong role="alert">{sentence("{0} is not responding.", self)}</strong> {ageText(now)}{" "}
        {left > 0 && sentence("Retrying in {0}.", duration(Math.max(1000, left)))}
      </span>
      <Button onClick={refresh}>{t("Retry now")}</Button>
    </div>
  );
}

export const PausedLine = () => (
  <div class="lost paused row apart">
    <span>
      <strong>{t("Live updates are paused.")}</strong> {ageText(useNow())}
    </span>
    <Button onClick={() => setPaused(false)}>{t("Resume")}</Button>
  </div>
);

/** Why nothing can be changed. Each page says it, because its buttons are off. */
export function DownLine({ status }: { status: Status }) {
  const down = status.members.filter(x => x.state === "DOWN").length;
  return (
    <div class="lost down row apart" role="alert">
      <span>
        <strong>
          {down > 0
            ? sentence(
                byCount(
                  down,
                  "{0} of {1} nodes is down, so changes are disabled.",
                  "{0} of {1} nodes are down, so changes are disabled.",
                ),
                down,
                status.members.length,
              )
            : t("The cluster has no leader, so changes are disabled.")}
        </strong>{" "}
        {phrase("Reads and service discovery still work.")}
      </span>
      <ButtonLink kind="tiny" href={to("cluster")}>
        {t("View cluster")}
      </ButtonLink>
    </div>
  );
}
