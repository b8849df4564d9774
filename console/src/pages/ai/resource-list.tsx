/** The prompts, skills or AgentSpecs of a namespace. */
import { useState } from "preact/hooks";
import { useLive } from "../../api/live";
import { Name, Section, State, Tag } from "../../parts/basics";
import { Pager, Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { sentence, t } from "../../words/language";
import {
  callOf,
  resourceKinds,
  resourceOf,
  toResource,
  type Resource,
  type ResourceAnswer,
  type ResourceKind,
} from "./resources";

const pageSize = 50;

/** The one that changed last comes first. @param part of the names */
export const useResources = (kind: ResourceKind, namespaceId: string, offset = 0, part = "") =>
  useLive<{ totalCount: number; pageItems: ResourceAnswer[] }>(callOf(kind, "/list"), {
    namespaceId,
    pageNo: offset / pageSize + 1,
    pageSize,
    ...(part && { [resourceKinds[kind].parameter]: part, search: "blur" }),
  });

function Availability({ of: x }: { of: Resource }) {
  if (!x.isEnabled) return <State kind="idle">{t("disabled")}</State>;
  if (!x.latest) return <State kind="idle">{t("no online version")}</State>;
  return <State kind="works">{t("online|version")}</State>;
}

export function ResourceList(props: { kind: ResourceKind; namespace: string; count: number }) {
  const { kind, namespace, count } = props;
  const [wanted, go] = useState(0);
  const [part, filter] = useState("");
  const offset = wanted < count ? wanted : 0;
  const known = useResources(kind, namespace, offset, part.trim());
  const title = resourceKinds[kind].title();
  if (count === 0) return null;
  return (
    <Section title={title}>
      {(count > pageSize || part) && (
        <div class="row filters">
          <input
            class="field"
            type="search"
            aria-label={sentence("{0}: filter by name", title)}
            placeholder={t("Filter by name")}
            value={part}
            onInput={e => {
              filter(e.currentTarget.value);
              go(0);
            }}
          />
        </div>
      )}
      {known.answer ? (
        <div class="resources">
          <Table
            label={title}
            rows={known.answer.pageItems.map(resourceOf)}
            keyOf={x => x.name}
            columns={[
              {
                title: t("Name"),
                cell: x => (
                  <a href={toResource({ kind, namespace, name: x.name })}>
                    <Name text={x.name} />
                  </a>
                ),
              },
              {
                title: t("Description"),
                phone: "whole",
                cell: x => x.description && <span class="prose">{x.description}</span>,
              },
              {
                title: t("Version"),
                cell: x =>
                  (x.latest ?? x.draft) && (
                    <span class="nowrap">
                      {x.latest && <Tag>{x.latest}</Tag>}{" "}
                      {x.draft && (
                        <span class="faint">{sentence("draft {0}|version", x.draft)}</span>
                      )}
                    </span>
                  ),
              },
              { title: t("Status"), phone: "side", cell: x => <Availability of={x} /> },
            ]}
          />
        </div>
      ) : (
        <Waiting of={known} />
      )}
      {(count > pageSize || part) && known.answer && (
        <Pager offset={offset} limit={pageSize} found={known.answer.totalCount} onGo={go} />
      )}
    </Section>
  );
}
