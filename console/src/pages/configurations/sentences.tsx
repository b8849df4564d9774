/** Parts of the sentences at the top of the pages. */
import type { ComponentChildren } from "preact";
import { AddressLink, State } from "../../parts/basics";
import { Namespace } from "../../parts/namespace";
import { byCount, number, phrase, plural, sentence, t } from "../../words/language";
import type { ConfigList, ConfigRow, Counts } from "./model";

/** Names the user, or the address if nobody was logged in. */
export const Author = ({ user, address }: { user: string | null; address: string | null }) =>
  user ? <>{user}</> : address ? <AddressLink address={address} /> : <>–</>;

/** The clients that don't have the published version. */
const Others = ({ counts: { late, gray } }: { counts: Counts }) => (
  <>
    {!!late && <span class="warns">{sentence("{0} outdated.", plural(late, "client"))} </span>}
    {!!gray && (
      <span class="person">{sentence("{0} on a gray version.", plural(gray, "client"))}</span>
    )}
  </>
);

/** How many clients of one configuration have it. */
export function Delivered({ counts }: { counts: Counts }) {
  const { clients, late, gray } = counts;
  if (clients === null || late === null) return null;
  if (clients === 0) return <>{t("No listeners.")}</>;
  if (gray) return <Others counts={counts} />;
  const [kind, who] =
    late > 0
      ? ["warns", sentence("{0} of {1}", number(clients - late), plural(clients, "client"))]
      : ["works", sentence("All {0}", plural(clients, "client"))];
  if (clients === 1)
    return late > 0 ? (
      <span class="warns">{t("The only client is outdated.")}</span>
    ) : (
      <span class="works">{t("The only client is up to date.")}</span>
    );
  return (
    <>
      {phrase(
        byCount(clients - late, "{0} is up to date.", "{0} are up to date."),
        <span class={kind}>{who}</span>,
      )}
    </>
  );
}

/** How the clients of a whole namespace are. */
export function answerOf(
  list: ConfigList,
  total: Counts | undefined,
  namespace: string,
): ComponentChildren[] {
  const answer = [
    ...phrase("{0} in {1}.", plural(list.total, "configuration"), <Namespace id={namespace} />),
  ];
  if (!total?.clients) return answer;
  if (total.late || total.gray) return [...answer, " ", <Others counts={total} />];
  return [...answer, " ", <span class="works">{t("All clients are up to date.")}</span>];
}

/** The state of a row in the list. */
export function RowState({ counts, row }: { counts: Counts | undefined; row: ConfigRow }) {
  const { clients = null, late = null } = counts ?? {};
  return (
    <span class="states">
      {late ? (
        <State kind="warns">{sentence("{0} outdated|row", plural(late, "client"))}</State>
      ) : clients && !counts?.gray ? (
        <State kind="works">{t("up to date")}</State>
      ) : (
        clients === 0 && <State kind="idle">{t("no listeners")}</State>
      )}
      {row.gray.length > 0 && <State kind="person">{sentence("{0} gray", row.gray.length)}</State>}
    </span>
  );
}
