/** All results of a search. */
import type { Page } from "../../frame/frame";
import { matchesMax, useMatches } from "../../frame/matches";
import { Head, Name, quoted, Terminal } from "../../parts/basics";
import { Table } from "../../parts/table";
import { Waiting } from "../../parts/waiting";
import { plural, sentence, t } from "../../words/language";

export const SearchPage: Page = ({ place }) => {
  const found = useMatches(place.name);
  const rows = found.answer;
  return (
    <>
      <Head
        title={sentence("Search: {0}", place.name)}
        answer={
          rows &&
          (rows.length < matchesMax
            ? plural(rows.length, "result")
            : sentence(
                "Showing the first {0} results. Refine your search to see others.",
                matchesMax,
              ))
        }
      />
      {!rows && <Waiting of={found} />}
      {!!rows?.length && (
        <Table
          label={t("Search results")}
          rows={rows}
          keyOf={x => x.href}
          columns={[
            {
              title: t("Name"),
              cell: x => (
                <a href={x.href}>
                  <Name text={x.name} />
                </a>
              ),
            },
            { title: t("Type"), phone: "side", cell: x => x.kind },
            { title: t("Details"), cell: x => x.side },
          ]}
        />
      )}
      <Terminal commands={[`nacre find ${quoted(place.name)}`]} />
    </>
  );
};
