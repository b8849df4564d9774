/** All configurations of a namespace, with a search in their contents. */
import { useEffect, useState } from "preact/hooks";
import { useMe } from "../../api/me";
import { get } from "../../api/node";
import { namespaceOf, replaceQuery, to, toConfig, type Place } from "../../frame/place";
import { Act } from "../../parts/act";
import { Button, ButtonLink, Head, optionsFor, quoted, Terminal } from "../../parts/basics";
import { openDialog, say } from "../../parts/dialog";
import { Namespace } from "../../parts/namespace";
import { Pager } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { number, phrase, sentence, t } from "../../words/language";
import { useCalmRows, useFollowed, useSettled } from "../services/hooks";
import { ConfigTable, rowName, useCounts } from "./config-table";
import { filterOf, Filters, type Filter } from "./filters";
import { ImportDialog } from "./import";
import { MissingConfigs } from "./missing";
import { keyOfRow, newName, type ConfigList as List, type ConfigRow } from "./model";
import { mayCreateSome, mayEverywhere } from "./rights";
import { ExportButton, Selection } from "./selection";
import { answerOf } from "./sentences";

/** More names would make the address of the request too long for some proxies. */
const pageSize = 50;

/** Their ids have to fit into the address of an export. */
const selectedMax = 500;

const listPath = "nacre/admin/configs/list";

/** The list that the address asks for. */
function useList(place: Place) {
  const filter = JSON.parse(useSettled(JSON.stringify(filterOf(place)))) as Filter;
  const search = { ...filter, inContent: filter.text ? true : undefined };
  const sort = place.query.get("sort") === "name" ? "name" : "changed";
  const offset = Number(place.query.get("offset")) || 0;
  const known = useFollowed<List>(listPath, {
    namespaceId: namespaceOf(place),
    ...search,
    sort,
    offset,
    limit: pageSize,
  });
  // Deletions and old links can leave the offset past the end.
  const found = known.answer?.found ?? 0;
  const isPastEnd = found > 0 && offset >= found && known.answer?.configs.length === 0;
  useEffect(() => {
    const last = Math.floor((found - 1) / pageSize) * pageSize;
    if (isPastEnd) replaceQuery({ offset: last ? String(last) : undefined });
  }, [isPastEnd, found, offset]);
  const rows = useCalmRows(known.answer?.configs ?? [], rowName, known.question);
  return { known, rows, search, isFiltered: Object.keys(filter).length > 0, sort, offset };
}

export function ConfigList({ place }: { place: Place }) {
  const me = useMe();
  const namespace = namespaceOf(place);
  const { known, rows, search, isFiltered, sort, offset } = useList(place);

  const counts = useCounts(namespace, rows);
  const [chosen, choose] = useState<ReadonlyMap<string, ConfigRow>>(new Map());
  const list = known.refusal ? undefined : known.answer;
  const canCreate = mayCreateSome(me, namespace);
  const mark = (marked: ConfigRow[], isChosen: boolean) => {
    const next = new Map(chosen);
    for (const x of marked)
      if (isChosen) next.set(rowName(x), x);
      else next.delete(rowName(x));
    choose(next);
  };
  const markAllPages = () =>
    get<List>(listPath, { namespaceId: namespace, ...search, limit: selectedMax }).then(
      x => mark(x.configs, true),
      (failed: unknown) => say((failed as Error).message),
    );
  const seen = [...chosen].map(([name, marked]) => {
    const x = rows.find(y => rowName(y) === name) ?? marked;
    return { ...keyOfRow(namespace, x), id: x.id, version: x.version, gray: x.gray };
  });

  return (
    <>
      <Head
        title={t("Configurations")}
        answer={
          list &&
          (list.total > 0
            ? answerOf(list, counts.total, namespace)
            : t("This namespace has no configurations."))
        }
        actions={
          <>
            {mayEverywhere(me, "w", namespace) && (
              <Act kind="quiet" onClick={() => openDialog(<ImportDialog namespace={namespace} />)}>
                {t("Import…")}
              </Act>
            )}
            {!!list?.found && (
              <ExportButton
                namespace={namespace}
                filter={search}
                title={isFiltered ? t("Export results") : t("Export all")}
                isQuiet
              />
            )}
            <ButtonLink href={to("compare", "", { ns: namespace })}>
              {t("Compare namespaces")}
            </ButtonLink>
            {canCreate && (
              <ButtonLink kind="main" href={to("configurations", newName, { ns: namespace })}>
                {t("New configuration")}
              </ButtonLink>
            )}
          </>
        }
      />
      {list && <MissingConfigs namespace={namespace} isEmpty={list.total === 0} />}
      {(isFiltered || !!known.answer?.total) && <Filters value={filterOf(place)} />}
      {!list && <Waiting of={known} />}
      {list && (
        <div class="stack">
          {rows.length > 0 ? (
            <>
              <ConfigTable
                namespace={namespace}
                rows={rows}
                counts={counts.rows}
                sort={sort}
                onSort={by => replaceQuery({ sort: by, offset: undefined })}
                chosen={chosen}
                onChoose={mark}
              />
              <Pager
                offset={offset}
                limit={pageSize}
                found={list.found}
                onGo={x => replaceQuery({ offset: x ? String(x) : undefined })}
              />
            </>
          ) : (
            list.found === 0 && (
              <Nothing
                isFiltered={isFiltered}
                search={search}
                namespace={namespace}
                canCreate={canCreate}
              />
            )
          )}
          <Selection keys={seen} onClear={() => choose(new Map())}>
            {list.found > rows.length && chosen.size < list.found && list.found <= selectedMax && (
              <Button kind="quiet" onClick={() => void markAllPages()}>
                {sentence("Select all {0}", number(list.found))}
              </Button>
            )}
          </Selection>
        </div>
      )}
      <Terminal
        commands={[
          `nacre configs list${search.text ? ` ${quoted(search.text)}` : ""}${optionsFor(namespace)}`,
        ]}
      />
    </>
  );
}

function Nothing({
  isFiltered,
  search,
  namespace,
  canCreate,
}: {
  isFiltered: boolean;
  search: Filter;
  namespace: string;
  canCreate: boolean;
}) {
  const name = search.dataId ?? search.text;
  if (isFiltered)
    return (
      <p>
        {phrase("No configurations in {0} match these filters.", <Namespace id={namespace} />)}{" "}
        <a href={to("")}>{t("Search all namespaces")}</a>
        {name && /^[\w.:-]+$/.test(name) && (
          <>
            {" · "}
            <a href={toConfig(namespace, search.groupName ?? "", name, "history")}>
              {sentence("Was {0} deleted? View its history", name)}
            </a>
          </>
        )}
      </p>
    );

  if (!canCreate) return null;
  return (
    <p>
      {phrase(
        "You can {0}, import an archive or an SQL file, or {1}.",
        <a href={to("configurations", newName, { ns: namespace })}>{t("create one")}</a>,
        <a href={to("compare", "", { ns: namespace })}>{t("clone from another namespace")}</a>,
      )}
    </p>
  );
}
