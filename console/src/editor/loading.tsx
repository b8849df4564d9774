import { leaveBriefly } from "../api/unsaved";
import { Button } from "../parts/basics";
import { t } from "../words/language";

export const LoadingEditor = ({ hasFailed }: { hasFailed: boolean }) => (
  <div class="cm-host">
    {hasFailed && (
      <p class="row editor-note" role="alert">
        {t("Failed to load the editor. Your changes are kept.")}
        <Button kind="tiny" onClick={() => leaveBriefly()}>
          {t("Reload")}
        </Button>
      </p>
    )}
  </div>
);
