/** The tree of actors, as blocks. */
import { useRef } from "preact/hooks";
import { vars } from "../../parts/signs";
import { number, plural, sentence, t } from "../../words/language";
import { activityOf, hasBacklog, isInTrouble, troubleOf, type Actor } from "./actor";
import { allParts, type Part } from "./actor-tree";
import { rate } from "./rates";

interface Props {
  part: Part;
  chosen: Actor;
  choose: (x: Part) => void;
}

/** The class of a block, and the text at its right. */
function signOf({ actor: x, rate: perSecond }: Part): [string, string] {
  if (x && isInTrouble(x)) return ["trouble", troubleOf(x)];
  if (x && hasBacklog(x)) return ["waits", sentence("{0} queued", number(x.mailboxLength))];
  if (x?.restarts) return ["restarted", plural(x.restarts, "restart|count")];
  return ["", perSecond === undefined ? "" : `${rate(perSecond)}/s`];
}

/** An actor, and at its right the actors below it. */
function Block({ part: x, chosen, choose }: Props) {
  const [kind, text] = signOf(x);
  const activity = x.actor && activityOf(x.actor);
  return (
    <li>
      <button
        type="button"
        class={kind || undefined}
        style={vars({ "--heat": Math.min(36, 12 * Math.log10(1 + (x.rate ?? 0))) })}
        aria-pressed={x.actor && x.actor.id === chosen.id}
        onClick={() => choose(x)}
      >
        <span class="name">
          {x.actor ? `${x.kind} ${x.name}` : sentence("{0} more: {1}", number(x.count), x.kind)}
        </span>
        <span class="rate">{text}</span>
      </button>
      {x.children.length > 0 ? (
        <ul>
          {x.children.map(y => (
            <Block key={y.key} part={y} chosen={chosen} choose={choose} />
          ))}
        </ul>
      ) : (
        <span class="doing" title={activity}>
          {activity}
        </span>
      )}
    </li>
  );
}

/** Rates need a second answer, which a large node sends only after seconds. */
const handled = (x: Part) =>
  allParts(x).reduce((sum, y) => sum + (y.actor?.messagesHandled ?? 0), 0);

/** Branches with trouble first, and the others in the order that `order` remembers. */
function ordered(x: Part, order: string[]): Part {
  const place = (y: Part) =>
    allParts(y).some(z => isInTrouble(z.actor)) ? 0 : order.indexOf(y.key) + 1 || order.length + 1;
  return {
    ...x,
    children: x.children.map(y => ordered(y, order)).sort((a, b) => place(a) - place(b)),
  };
}

export function ActorPicture({ part: root, ...more }: Props) {
  /** Made once, so that nothing changes its place later. */
  const order = useRef<string[]>([]);
  if (order.current.length === 0)
    order.current = allParts(root)
      .sort((a, b) => handled(b) - handled(a))
      .map(x => x.key);
  return (
    <div class="stack">
      <p class="faint small wide-only">{t("Children are shown to the right of their parent.")}</p>
      <ul class="actors" aria-label={t("Actors")}>
        <Block part={ordered(root, order.current)} {...more} />
      </ul>
    </div>
  );
}
