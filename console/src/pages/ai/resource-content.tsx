/** The content of one version. It comes from strangers, so it is only ever shown as plain text. */
import { useEffect, useRef } from "preact/hooks";
import { useLive, useRead } from "../../api/live";
import { Section } from "../../parts/basics";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { bytes, number, sentence, t } from "../../words/language";
import { callOf, fieldsOf, resourceKinds, toResource, type ResourceName } from "./resources";

/** Browsers take seconds to lay out the megabytes that a file can have. */
const shownCharactersMax = 200_000;

function PlainText({ text }: { text: string }) {
  if (!text) return <p class="soft">{t("This file is empty.")}</p>;
  return (
    <>
      {text.length > shownCharactersMax && (
        <p class="soft">
          {sentence("Only the first {0} characters are shown.", number(shownCharactersMax))}
        </p>
      )}
      <pre class="code plain-text">{text.slice(0, shownCharactersMax)}</pre>
    </>
  );
}

interface Props {
  of: ResourceName;
  version: string;
}

// --- prompts ---

interface PromptAnswer {
  template: string;
  /** The node accepts any JSON here. */
  variables: (Record<string, unknown> | null)[] | null;
}

const asText = (x: unknown): string =>
  typeof x === "string" ? x : x === undefined || x === null ? "" : JSON.stringify(x);

export function PromptContent({ of, version }: Props) {
  const known = useLive<PromptAnswer>(callOf(of.kind, "/version"), fieldsOf(of, { version }));
  if (!known.answer) return <Waiting of={known} />;
  const { template, variables } = known.answer;
  return (
    <>
      <Section title={t("Template")}>
        <PlainText text={template} />
      </Section>
      {!!variables?.length && (
        <Section title={t("Variables")}>
          <Table
            label={t("Variables")}
            rows={[...variables.entries()]}
            keyOf={([place]) => String(place)}
            columns={[
              { title: t("Name"), cell: ([, x]) => <code>{asText(x?.name)}</code> },
              { title: t("Default value"), cell: ([, x]) => asText(x?.defaultValue) },
              { title: t("Description"), phone: "whole", cell: ([, x]) => asText(x?.description) },
            ]}
          />
        </Section>
      )}
    </>
  );
}

// --- files ---

export interface FilesAnswer {
  /** Only a draft has one. */
  digest?: string;
  skillMd?: string;
  content?: string;
  /** `type` is the folder. */
  resource: Record<
    string,
    { name: string; type: string; content: string; metadata: { encoding?: string } }
  >;
}

export interface File {
  path: string;
  /** Base64 if the file is binary. */
  content: string;
  isBinary: boolean;
}

export function filesOf(x: FilesAnswer, mainFile: string): [File, ...File[]] {
  const others = Object.values(x.resource).map(y => ({
    path: y.type ? `${y.type}/${y.name}` : y.name,
    content: y.content,
    isBinary: y.metadata.encoding === "base64",
  }));
  return [{ path: mainFile, content: x.skillMd ?? x.content ?? "", isBinary: false }, ...others];
}

export const decodedSize = (base64: string) =>
  (base64.length / 4) * 3 - (base64.endsWith("==") ? 2 : base64.endsWith("=") ? 1 : 0);

export function Files({ of, version, path }: Props & { path: string | null }) {
  // On a phone, the file is below the list.
  const title = useRef<HTMLHeadingElement>(null);
  useEffect(() => title.current?.scrollIntoView({ block: "center" }), [path]);
  const known = useRead<FilesAnswer>(callOf(of.kind, "/version"), fieldsOf(of, { version }));
  if (!known.answer) return <Waiting of={known} />;
  const files = filesOf(known.answer, resourceKinds[of.kind].mainFile);
  const shown = files.find(x => x.path === path) ?? files[0];
  return (
    <div class="files">
      <nav class="stack" aria-label={t("Files")}>
        <h2>{t("Files")}</h2>
        <ul>
          {files.map(x => (
            <li key={x.path}>
              <a
                href={toResource(of, { version, file: x.path })}
                aria-current={x === shown ? "true" : undefined}
              >
                <code>{x.path}</code>
              </a>
            </li>
          ))}
        </ul>
      </nav>
      <section class="stack">
        <h2 class="long-name" ref={title}>
          {shown.path}
        </h2>
        {shown.isBinary ? (
          <p class="soft">
            {sentence("This binary file has {0}.", bytes(decodedSize(shown.content)))}
          </p>
        ) : (
          <PlainText text={shown.content} />
        )}
      </section>
    </div>
  );
}
