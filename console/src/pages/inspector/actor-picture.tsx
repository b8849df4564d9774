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

/**
 * The branches that users look for, at the top. Connections are first because their names are short:
 * long names of services would push them off the screen.
 */
const leading = ["connection-registry", "service-registry"];

/** The parent of a group already shows the kind. */
function labelOf(x: Part): string {
  if (!x.actor) return sentence("{0} more: {1}", number(x.count), x.kind);
  return x.isInGroup && x.name ? x.name : `${x.kind} ${x.name}`;
}

/** An actor, and at its right the actors below it. */
function Block({ part: x, chosen, choose }: Props) {
  const [kind, text] = signOf(x);
  return (
    <li>
      <button
        type="button"
        class={kind || undefined}
        style={vars({ "--heat": Math.min(36, 12 * Math.log10(1 + (x.rate ?? 0))) })}
        aria-pressed={x.actor && x.actor.id === chosen.id}
        onClick={() => choose(x)}
      >
        <span class="long-name">{labelOf(x)}</span>
        <span class="rate">{text}</span>
      </button>
      {x.children.length > 0 ? (
        <ul>
          {x.children.map(y => (
            <Block key={y.key} part={y} chosen={chosen} choose={choose} />
          ))}
        </ul>
      ) : (
        !x.isInGroup && <span class="doing long-name">{x.actor && activityOf(x.actor)}</span>
      )}
    </li>
  );
}

/** Rates need a second answer, which a large node sends only after seconds. */
const handled = (x: Part) =>
  allParts(x).reduce((sum, y) => sum + (y.actor?.messagesHandled ?? 0), 0);

/** Branches with trouble first, then the leading ones, then the order that `order` remembers. */
function ordered(x: Part, order: string[]): Part {
  const place = (y: Part) => {
    if (allParts(y).some(z => isInTrouble(z.actor))) return -leading.length - 1;
    if (leading.includes(y.kind)) return leading.indexOf(y.kind) - leading.length;
    if (!y.actor) return order.length + 2;
    return order.indexOf(y.key) + 1 || order.length + 1;
  };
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
