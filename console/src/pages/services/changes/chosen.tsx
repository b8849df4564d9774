/** The actions for the chosen instances. */
import { useMe } from "../../../api/me";
import { Act } from "../../../parts/act";
import { openDialog } from "../../../parts/dialog";
import { phrase, plural, t } from "../../../words/language";
import { EndDialog } from "./ending";
import { MetadataDialog } from "./metadata";
import { SwitchDialog } from "./offline";
import { RemoveInstances } from "./remove-instances";
import type { Chosen } from "./subject";
import { WeightDialog } from "./weight";

export function ChosenBar({ subject, onDone }: { subject: Chosen; onDone: () => void }) {
  const me = useMe();
  const { chosen } = subject;
  const changed = chosen.filter(x => x.override);
  const offline = chosen.filter(x => x.state === "offline");
  const persistent = chosen.filter(x => !x.ephemeral);
  return (
    <div class="chosen">
      <span class="strong grow" role="status">
        {phrase("{0} selected", plural(chosen.length, "instance"))}
      </span>
      {changed.length > 0 && (
        <Act
          onClick={() =>
            openDialog(<EndDialog subject={{ ...subject, chosen: changed }} onDone={onDone} />)
          }
        >
          {t("Clear override…")}
        </Act>
      )}
      {me.admin && persistent.length === chosen.length && (
        <Act onClick={() => openDialog(<RemoveInstances subject={subject} onDone={onDone} />)}>
          {t("Delete…")}
        </Act>
      )}
      <Act onClick={() => openDialog(<MetadataDialog subject={subject} onDone={onDone} />)}>
        {t("Metadata…")}
      </Act>
      <Act onClick={() => openDialog(<WeightDialog subject={subject} onDone={onDone} />)}>
        {t("Set weight…")}
      </Act>
      {offline.length > 0 && (
        <Act
          kind="main"
          onClick={() =>
            openDialog(
              <SwitchDialog subject={{ ...subject, chosen: offline }} isOnline onDone={onDone} />,
            )
          }
        >
          {t("Put online…")}
        </Act>
      )}
      {offline.length < chosen.length && (
        <Act
          kind="main"
          onClick={() => openDialog(<SwitchDialog subject={subject} onDone={onDone} />)}
        >
          {t("Take offline…")}
        </Act>
      )}
    </div>
  );
}

/** The same in the row of one instance. */
export function RowActions({ subject }: { subject: Chosen }) {
  const isOffline = subject.chosen[0]!.state === "offline";
  return (
    <div class="row right actions">
      <Act kind="tiny" onClick={() => openDialog(<WeightDialog subject={subject} />)}>
        {t("Weight…")}
      </Act>
      <Act kind="tiny" onClick={() => openDialog(<MetadataDialog subject={subject} />)}>
        {t("Metadata…")}
      </Act>
      <Act
        kind="tiny"
        onClick={() => openDialog(<SwitchDialog subject={subject} isOnline={isOffline} />)}
      >
        {isOffline ? t("Online…") : t("Offline…")}
      </Act>
    </div>
  );
}
