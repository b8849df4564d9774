/** Imports an archive or an SQL file. */
import { useMemo, useState } from "preact/hooks";
import { namespaceName } from "../../parts/namespace";
import { bytes, sentence, t } from "../../words/language";
import { SqlImportDialog } from "./import-sql";
import { importing } from "./transfer";
import { TransferDialog } from "./transfer-dialog";

function FileField({
  file,
  choose,
}: {
  file: File | undefined;
  choose: (x: File | undefined) => void;
}) {
  const [isOver, setOver] = useState(false);
  return (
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
        accept=".zip,.sql,application/zip"
        onChange={e => choose(e.currentTarget.files?.[0])}
      />
      <span class="strong">
        {file
          ? `${file.name}, ${bytes(file.size)}`
          : t("Select a ZIP or SQL file, or drop it here")}
      </span>
      <span class="soft small">
        {t(
          "An export from nacre or Nacos, an archive with one folder per group, or an SQL file for Nacos.",
        )}
      </span>
    </label>
  );
}

export function ImportDialog({ namespace }: { namespace: string }) {
  const [file, choose] = useState<File>();
  const transfer = useMemo(() => file && importing(namespace, file), [namespace, file]);
  const field = <FileField file={file} choose={choose} />;
  if (file && /\.sql$/i.test(file.name))
    return <SqlImportDialog file={file}>{field}</SqlImportDialog>;
  return (
    <TransferDialog
      title={sentence("Import configurations into {0}", namespaceName(namespace))}
      confirm={t("Import")}
      namespace={namespace}
      transfer={transfer}
    >
      {field}
    </TransferDialog>
  );
}
