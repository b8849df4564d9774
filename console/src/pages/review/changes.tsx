/** What a draft would change. */
import { Comparison } from "../../editor/comparison";
import { sentence, t } from "../../words/language";
import { DetailChanges } from "../configurations/details";
import { EndsRollout } from "../configurations/rollout-notices";
import { useVerdict, type Verdict } from "../configurations/syntax";
import { isOpen, keyOfDraft, type ComparedDraft, type ComparedVersion } from "./model";
import { startsRollout } from "./words";

export function useDraftSyntax(x: ComparedDraft): Verdict {
  const { content = "", encryptedDataKey, details } = (isOpen(x) && x.proposed) || {};
  return useVerdict(
    { key: keyOfDraft(x), content, encryptedDataKey, type: details?.type ?? "" },
    x.check,
  );
}

/** Everything besides the content, by its name. */
function fieldsIn(x: ComparedVersion | null): Record<string, string | undefined> {
  return { ...x?.details, clients: x?.clients, encryptedDataKey: x?.encryptedDataKey };
}

export function DraftChanges({ draft, isFirst }: { draft: ComparedDraft; isFirst?: boolean }) {
  const { current, proposed } = draft;
  const restored = draft.action === "remove" && draft.gray ? draft.formal : undefined;
  const clients = restored && current?.clients.replaceAll(",", ", "); // none for a tag
  const remainder = restored ? t("Published version") : t("(deleted)");
  const { notice } = useDraftSyntax(draft);
  const canApply = isOpen(draft) && !draft.outdated;
  return (
    <div class="stack">
      {notice}
      {canApply && startsRollout(draft) && (
        <p class="person">
          {t(
            "After the approval, any user who may publish can bring this version to all clients, without another review.",
          )}
        </p>
      )}
      {canApply && !draft.gray && (
        <EndsRollout
          keys={[keyOfDraft(draft)]}
          staysOpen={proposed?.content === current?.content}
        />
      )}
      {clients && <p>{sentence("These clients return to the published version: {0}", clients)}</p>}
      <Comparison
        old={current?.content ?? ""}
        next={(proposed ?? restored)?.content ?? ""}
        type={(proposed ?? current)?.details.type ?? "text"}
        oldTitle={restored ? t("Gray version") : current ? t("Current") : t("(empty)")}
        nextTitle={proposed ? sentence("Draft {0}", draft.id) : remainder}
        isFirst={!!isFirst}
      />
      {proposed && <DetailChanges old={fieldsIn(current)} next={fieldsIn(proposed)} />}
    </div>
  );
}
