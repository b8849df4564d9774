/** The actors that need attention, above everything else. */
import { Button, Notice, When } from "../../parts/basics";
import { number, phrase, plural, sentence, t } from "../../words/language";
import { activityOf, hasBacklog, identityOf, isInTrouble, titleOf, type Actor } from "./actor";
import type { ActorAnswer } from "./actor-tree";

/** An actor that keeps failing is running between its failures. */
const recentMs = 10 * 60_000;
const shownMax = 5;

/** The node lists the worst first. */
export const needingAttention = ({ actors, at }: ActorAnswer): Actor[] =>
  actors.filter(x => isInTrouble(x) || hasBacklog(x) || at - (x.lastFailureAt ?? 0) < recentMs);

function reasonOf(x: Actor) {
  if (isInTrouble(x)) return activityOf(x);
  if (hasBacklog(x)) return sentence("{0} messages are queued", number(x.mailboxLength));
  return phrase("Failed {0}: {1}", <When at={x.lastFailureAt!} />, x.lastFailure);
}

export const Trouble = ({ actors, choose }: { actors: Actor[]; choose: (x: Actor) => void }) => (
  <div class="notices long-name">
    {actors.slice(0, shownMax).map(x => (
      <Notice
        key={identityOf(x)}
        kind={isInTrouble(x) ? "fails" : "warns"}
        title={
          x.restarts > 0 ? `${titleOf(x)} · ${plural(x.restarts, "restart|count")}` : titleOf(x)
        }
        text={reasonOf(x)}
        action={
          <Button kind="tiny" onClick={() => choose(x)}>
            {t("Details")}
          </Button>
        }
      />
    ))}
    {actors.length > shownMax && (
      <p class="soft">{sentence("and {0} more", number(actors.length - shownMax))}</p>
    )}
  </div>
);
