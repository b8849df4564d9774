/** The open drafts of one configuration, for its page. */
import { draftsPath } from "../../api/answers";
import { useLive } from "../../api/live";
import { sentence } from "../../words/language";
import { fieldsOf, type ConfigKey } from "../configurations/model";
import { toDraft, type Drafts } from "./model";
import { DraftState } from "./words";

export function OpenDrafts({ configKey }: { configKey: ConfigKey }) {
  const { answer } = useLive<Drafts>(draftsPath, fieldsOf(configKey));
  return (
    <>
      {answer?.drafts.map(x => (
        <p key={x.id} class="row">
          <a class="user-name" href={toDraft(x)}>
            {sentence("Draft {0} by {1}", x.id, x.author)}
          </a>
          <DraftState draft={x} />
          <span class="soft">{x.message}</span>
        </p>
      ))}
    </>
  );
}
