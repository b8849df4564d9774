import { say } from "../../parts/dialog";
import { t } from "../../words/language";
import { readDraft, writeDraft } from "./drafts";
import type { ConfigKey } from "./model";

/** Removes a draft. It can come back as long as the message is there. */
export function discardDraft(key: ConfigKey): void {
  const old = readDraft(key);
  writeDraft(key, undefined);
  say(t("Changes discarded"), () => {
    writeDraft(key, old);
    return Promise.resolve();
  });
}
