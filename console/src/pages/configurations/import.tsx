/** Imports an archive. */
import { useMemo, useState } from "preact/hooks";
import { namespaceName } from "../../parts/namespace";
import { bytes, sentence, t } from "../../words/language";
import { importing } from "./transfer";
import { TransferDialog } from "./transfer-dialog";

export function ImportDialog({ namespace }: { namespace: string }) {
  const [file, choose] = useState<File>();
  const [isOver, setOver] = useState(false);
  const transfer = useMemo(() => file && importing(namespace, file), [namespace, file]);
  return (
    <TransferDialog
      title={sentence("Import configurations into {0}", namespaceName(namespace))}
      confirm={t("Import")}
      namespace={namespace}
      transfer={transfer}
    >
      <label
        class={isOver ? "drop over" : "drop"}
        onDragOver={e => {
          e.preventDefault();
          setOver(true);
        }}
        onDragLeave={() => setOver(false)}
        onDrop={e => {
          e.preventDefault();
          setOver(false);
          choose(e.dataTransfer?.files[0]);
        }}
      >
        <input
          type="file"
          accept=".zip,application/zip"
          onChange={e => choose(e.currentTarget.files?.[0])}
        />
        <span class="strong">
          {file ? `${file.name}, ${bytes(file.size)}` : t("Select a ZIP file, or drop it here")}
        </span>
        <span class="soft small">
          {t("An export from nacre or Nacos, or an archive with one folder per group.")}
        </span>
      </label>
    </TransferDialog>
  );
}
