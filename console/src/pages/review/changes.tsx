/** What a draft would change. */
import { Comparison } from "../../editor/comparison";
import { phrase, sentence, t } from "../../words/language";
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

function FieldChanges({ draft: { current, proposed } }: { draft: ComparedDraft }) {
  const titles: Record<string, string | undefined> = {
    type: t("Format"),
    desc: t("Description"),
    config_tags: t("Tags"),
    appName: t("Application"),
    clients: t("Clients"),
  };
  const [old, next] = [fieldsIn(current), fieldsIn(proposed)];
  return (
    <>
      {Object.keys({ ...old, ...next })
        .filter(x => (old[x] ?? "") !== (next[x] ?? ""))
        .map(x => (
          <p key={x}>
            {phrase(
              "{0}: {2} → {1}",
              titles[x] ?? x,
              <strong>{next[x] || t("none")}</strong>,
              <span class="soft">{old[x] || t("none")}</span>,
            )}
          </p>
        ))}
    </>
  );
}

export function DraftChanges({ draft, isFirst }: { draft: ComparedDraft; isFirst?: boolean }) {
  const { current, proposed } = draft;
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
      <Comparison
        old={current?.content ?? ""}
        next={proposed?.content ?? ""}
        type={(proposed ?? current)?.details.type ?? "text"}
        oldTitle={current ? t("Current") : t("(empty)")}
        nextTitle={proposed ? sentence("Draft {0}", draft.id) : t("(deleted)")}
        isFirst={!!isFirst}
      />
      {proposed && <FieldChanges draft={draft} />}
    </div>
  );
}
