/** The search for services, configurations and addresses: large on the start page, small above all others. */
import { useEffect, useRef, useState } from "preact/hooks";
import { useMe, type Me } from "../api/me";
import { classes, Name } from "../parts/basics";
import { t } from "../words/language";
import { isAddress, useMatches, type Match } from "./matches";
import { menu } from "./menu";
import { go, to, toAddress } from "./place";

const shownMax = 8;

/** The matches of the node, and pages of the console. */
function rowsFor(wanted: string, matches: Match[], me: Me): Match[] {
  const pages = menu()
    .flatMap(([, entries]) => entries)
    .filter(x => (me.admin || !x.isForAdmins) && x.page)
    .filter(x => x.name.toLowerCase().startsWith(wanted.toLowerCase()))
    .map(x => ({ kind: t("Page"), name: x.name, side: "", href: to(x.page) }));
  const rows = [...matches.slice(0, shownMax), ...pages];
  if (matches.length > shownMax)
    rows.push({ kind: "", name: t("Show all results"), side: "", href: to("search", wanted) });
  // The history may still know an address that is gone.
  if (rows.length === 0 && isAddress(wanted))
    rows.push({
      kind: t("Address"),
      name: wanted,
      side: t("View history"),
      href: toAddress(wanted),
    });
  return rows;
}

export function Seek({ isLarge }: { isLarge?: boolean }) {
  const me = useMe();
  const id = isLarge ? "found-large" : "found";
  const field = useRef<HTMLInputElement>(null);
  const [text, write] = useState("");
  const [isOpen, open] = useState(false);
  const [at, mark] = useState(0);
  /** Enter was pressed before the results of the text had arrived. */
  const [isEntered, enter] = useState(false);
  const wanted = text.trim();
  const found = useMatches(wanted);
  const isCurrent = found.text === wanted;
  const rows = wanted && found.answer ? rowsFor(found.text, found.answer, me) : [];
  const visit = (x: Match) => {
    open(false);
    write("");
    field.current?.blur();
    go(x.href);
  };
  useEffect(() => {
    if (!isEntered || !isCurrent) return;
    enter(false);
    if (rows[at]) visit(rows[at]);
  });
  const isShown = isOpen && rows.length > 0;
  const isEmpty = isOpen && !!wanted && isCurrent && rows.length === 0;

  return (
    <div class={isLarge ? "holder" : "quick"}>
      <input
        ref={field}
        class="field"
        type="text"
        role="combobox"
        aria-controls={id}
        aria-expanded={isShown}
        aria-activedescendant={isShown ? `${id}-${at}` : undefined}
        aria-autocomplete="list"
        aria-label={t("Search services, configurations and IPs")}
        placeholder={
          !isLarge && innerWidth < 900 ? t("Search") : t("Search services, configurations and IPs")
        }
        autocomplete="off"
        spellcheck={false}
        value={text}
        onInput={e => {
          write(e.currentTarget.value);
          open(true);
          enter(false);
          mark(0);
        }}
        onFocus={() => open(true)}
        onBlur={() => open(false)}
        onKeyDown={e => {
          const step = { ArrowDown: 1, ArrowUp: -1 }[e.key];
          if (step && rows.length > 0) {
            e.preventDefault();
            mark((at + step + rows.length) % rows.length);
          }
          // Enter also ends a word in Chinese input methods.
          if (e.key === "Enter" && !e.isComposing && wanted) enter(true);
          if (e.key === "Escape") {
            open(false);
            field.current?.blur();
          }
        }}
      />
      {!isLarge && <kbd aria-hidden="true">/</kbd>}
      <div class="found" id={id} role="listbox" aria-label={t("Search results")} hidden={!isShown}>
        {rows.map((x, i) => (
          <div
            key={x.href}
            id={`${id}-${i}`}
            role="option"
            aria-selected={i === at}
            onPointerDown={e => {
              e.preventDefault();
              visit(x);
            }}
          >
            <span class="kind">{x.kind}</span>
            <Name text={x.name} />
            <span class="side">{x.side}</span>
          </div>
        ))}
      </div>
      <div class={classes("found", "soft")} role="status" hidden={!isEmpty}>
        {found.refusal?.message ?? t("No results")}
      </div>
    </div>
  );
}
