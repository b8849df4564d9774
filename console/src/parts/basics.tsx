/** Small parts of all pages. Texts are inserted as text, never as markup. */
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { to, toAddress, toConfig, toService } from "../frame/place";
import { exactTime, number, relativeTime, t } from "../words/language";

/** What a colour means. Each kind has a shape of its own as well. */
export type Kind = "works" | "idle" | "fails" | "warns" | "gone" | "person";

export const classes = (...names: (string | false | undefined)[]): string =>
  names.filter(Boolean).join(" ");

/** A word with a sign. */
export const State = ({ kind, children }: { kind: Kind; children: ComponentChildren }) => (
  <span class={`state ${kind}`}>
    <span>{children}</span>
  </span>
);

export const Tag = ({ kind, children }: { kind?: Kind; children: ComponentChildren }) => (
  <span class={classes("tag", kind)}>{children}</span>
);

type ButtonKind = "main" | "harm" | "quiet" | "tiny" | "tiny quiet" | "tiny main";

export function Button({
  kind,
  ...more
}: { kind?: ButtonKind } & Omit<JSX.IntrinsicElements["button"], "class" | "type">) {
  return <button type="button" class={classes("button", kind)} {...more} />;
}

/** A link that looks like a button. */
export const ButtonLink = ({
  kind,
  href,
  children,
}: {
  kind?: ButtonKind;
  href: string;
  children: ComponentChildren;
}) => (
  <a class={classes("button", kind)} href={href}>
    {children}
  </a>
);

/** A button that looks like a link. */
export const LinkButton = (props: Omit<JSX.IntrinsicElements["button"], "class" | "type">) => (
  <button type="button" class="link" {...props} />
);

// --- links to things that have a page ---

/** A name that can wrap after its dots and colons, because those of Dubbo have no blanks. */
export const Name = ({ text }: { text: string }) => (
  <span class="long-name">
    {text.length < 30
      ? text
      : text
          .replace(/[.:_]+/g, "$&\n")
          .split("\n")
          .flatMap((x, i) => (i ? [<wbr />, x] : [x]))}
  </span>
);

export function AddressLink({ address, children }: { address: string; children?: string }) {
  // Copied configurations have a source such as "site east" instead of an address, and so have
  // the removals of a folder.
  if (address.includes(" ")) return <>{address}</>;
  return (
    <a href={toAddress(address)}>
      <code>{children ?? address}</code>
    </a>
  );
}

export const ServiceLink = ({
  namespace,
  group,
  name,
}: {
  namespace: string;
  group: string;
  name: string;
}) => (
  <a href={toService(namespace, group, name)}>
    <Name text={name} />
  </a>
);

export const ConfigLink = ({
  namespace,
  group,
  dataId,
}: {
  namespace: string;
  group: string;
  dataId: string;
}) => (
  <a href={toConfig(namespace, group, dataId)}>
    <Name text={dataId} />
  </a>
);

export const NodeLink = ({ address }: { address: string }) => (
  <a href={to("node", address)}>
    <code>{address}</code>
  </a>
);

/** A text with links for the addresses in it. */
export function WithLinks({ text }: { text: string }) {
  return (
    <>
      {text
        .split(/(\b\d{1,3}(?:\.\d{1,3}){3}(?::\d+)?\b)/)
        .map((x, i) => (i % 2 ? <AddressLink key={i} address={x} /> : x))}
    </>
  );
}

// --- times ---

/** A time that is shown relative to now, with the exact one on hover. */
export function When({ at }: { at: number }) {
  const [, redraw] = useState(0);
  useEffect(() => {
    const timer = setInterval(
      () => redraw(x => x + 1),
      Math.abs(Date.now() - at) < 90_000 ? 5_000 : 60_000,
    );
    return () => clearInterval(timer);
  }, [at]);
  return (
    <time dateTime={new Date(at).toISOString()} title={exactTime(at)}>
      {relativeTime(at)}
    </time>
  );
}

// --- commands ---

/** Browsers only offer the clipboard on HTTPS and on this machine, but they still copy a selection. */
async function copyText(text: string, beside: HTMLElement): Promise<boolean> {
  if (isSecureContext)
    return navigator.clipboard.writeText(text).then(
      () => true,
      () => false,
    );
  const field = Object.assign(document.createElement("textarea"), { value: text, className: "sr" });
  beside.after(field); // the rest of the page is inert while a dialog is open
  field.select();
  // eslint-disable-next-line @typescript-eslint/no-deprecated -- nothing else works over plain HTTP
  const isCopied = document.execCommand("copy");
  field.remove();
  beside.focus();
  return isCopied;
}

export function CopyButton({ text }: { text: string }) {
  const [isCopied, setCopied] = useState<boolean>();
  const copy = async (button: HTMLElement) => {
    setCopied(await copyText(text, button));
    setTimeout(() => setCopied(undefined), 2000);
  };
  return (
    <Button
      kind="tiny quiet"
      aria-label={`${t("Copy")}: ${text}`}
      onClick={e => void copy(e.currentTarget)}
    >
      {isCopied === undefined ? t("Copy") : isCopied ? t("Copied") : t("Copy failed")}
    </Button>
  );
}

/** A command of the command line, with a button that copies it. */
export const Command = ({ text }: { text: string }) => (
  <div class="command">
    <code>{text}</code>
    <CopyButton text={text} />
  </div>
);

/** The end of each page: how to do the same in a terminal. */
export const Terminal = ({ commands }: { commands: string[] }) => (
  <section class="terminal" aria-label={t("Command line")}>
    <h2 class="small faint">{t("Command line")}</h2>
    {commands.map(x => (
      <Command key={x} text={x} />
    ))}
  </section>
);

/** A text as one word of a shell command. */
export const quoted = (text: string): string =>
  /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;

/** The options by which a command finds the same thing as the page. */
export function optionsFor(namespace: string, group = "DEFAULT_GROUP"): string {
  return (
    (group === "DEFAULT_GROUP" ? "" : ` -g ${quoted(group)}`) +
    (namespace === "public" ? "" : ` -n ${quoted(namespace)}`)
  );
}

// --- structure of a page ---

/** A page starts with its name, and with one sentence that answers its question. */
export function Head({
  crumbs = [],
  title,
  answer,
  actions,
}: {
  crumbs?: ComponentChildren[];
  title: ComponentChildren;
  answer?: ComponentChildren;
  actions?: ComponentChildren;
}) {
  return (
    <header class="head">
      <div class="row apart">
        <div>
          {crumbs.length > 0 && (
            <p class="crumbs">{crumbs.flatMap((x, i) => (i > 0 ? [" / ", x] : [x]))}</p>
          )}
          <h1 tabIndex={-1}>{typeof title === "string" ? <Name text={title} /> : title}</h1>
        </div>
        {actions && <div class="row">{actions}</div>}
      </div>
      {answer && <p class="answer">{answer}</p>}
    </header>
  );
}

export const Section = ({ title, children }: { title?: string; children: ComponentChildren }) => (
  <section class="section">
    {title && <h2>{title}</h2>}
    {children}
  </section>
);

export function Notice({
  kind,
  title,
  text,
  action,
}: {
  kind: "fails" | "warns" | "person";
  title: ComponentChildren;
  text?: ComponentChildren;
  action?: ComponentChildren;
}) {
  const word = { fails: t("Error"), warns: t("Warning"), person: t("Updated") }[kind];
  return (
    <div class={`notice ${kind}`}>
      <State kind={kind}>{word}</State>
      <div>
        <p class="strong">{title}</p>
        {text && <p class="soft">{text}</p>}
      </div>
      <div class="row">{action}</div>
    </div>
  );
}

export interface Tab {
  id: string;
  title: string;
  count?: number | undefined;
}

/** Parts of a page. Each has an address of its own. */
export function Tabs({
  tabs,
  current,
  href,
}: {
  tabs: Tab[];
  current: string;
  href: (id: string) => string;
}) {
  return (
    <nav class="tabs" aria-label={t("Tabs")}>
      {tabs.map(x => (
        <a key={x.id} href={href(x.id)} aria-current={x.id === current ? "page" : undefined}>
          {x.title}
          {x.count !== undefined && <span class="faint"> {number(x.count)}</span>}
        </a>
      ))}
    </nav>
  );
}

/** A few options, one of which is chosen. */
export function Choice<T extends string>({
  legend,
  options,
  value,
  onChange,
  hideLegend,
}: {
  legend: string;
  options: [T, string][];
  value: T;
  onChange: (x: T) => void;
  hideLegend?: boolean;
}) {
  const [name] = useState(() => `choice-${Math.random().toString(36).slice(2)}`);
  return (
    <fieldset class="choice">
      <legend class={hideLegend ? "sr" : undefined}>{legend}</legend>
      {options.map(([id, text]) => (
        <label key={id}>
          <input type="radio" name={name} checked={id === value} onChange={() => onChange(id)} />
          <span>{text}</span>
        </label>
      ))}
    </fieldset>
  );
}

export const Figure = ({
  name,
  children,
  more,
}: {
  name: string;
  children: ComponentChildren;
  more?: ComponentChildren;
}) => (
  <div>
    <dt>{name}</dt>
    <dd>
      {children}
      {more && <small> {more}</small>}
    </dd>
  </div>
);
