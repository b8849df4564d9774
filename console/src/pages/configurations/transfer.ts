/** Archives, and copies in other namespaces. */
import { pathOf, Refusal, send, transferTimeoutMs, type Fields } from "../../api/node";
import { namespaceName } from "../../parts/namespace";

/** What happens to configurations that exist already. */
export type Policy = "SKIP" | "OVERWRITE" | "ABORT";

interface Named {
  dataId: string;
  group: string;
}

/** What an import or a copy has done, and what not. */
export interface TransferReport {
  succCount: number;
  skipCount: number;
  failData?: (Named & { reason: string })[];
  /** These are saved nevertheless. */
  warningData?: (Named & { reason: string })[];
  /** What it has really changed, each with its number in the history. */
  changeData?: (Named & { change: number | null; version: string })[];
  skipData?: Named[];
  unrecognizedData?: { itemName: string; reason: string }[];
}

/** What it would do. With the digest, the node does exactly this or nothing. */
export interface Plan extends TransferReport {
  digest: string;
  planData: (Named & { action: "add" | "replace" | "keep" })[];
}

/** Sends an import or a clone, with further parameters. */
export type Transfer = (more: Fields) => Promise<TransferReport>;

interface Framed {
  code: number;
  message: string;
  data: TransferReport | null;
}

/** The node reports most mistakes with a code of its own, and the status 200. */
function reportOf({ code, message, data }: Framed): TransferReport {
  if (code !== 0 && code !== 200) throw new Refusal(400, message);
  return data!;
}

async function post(path: string, fields: Fields, body: FormData | string) {
  const response = await send("POST", pathOf(path, fields), { body, timeoutMs: transferTimeoutMs });
  return reportOf((await response.json()) as Framed);
}

export const importing =
  (namespaceId: string, file: File): Transfer =>
  more => {
    const form = new FormData();
    form.append("file", file);
    return post("v3/console/cs/config/import", { namespaceId, ...more }, form);
  };

/** @param copies the ids of the originals, with the names of their copies */
export const cloning =
  (targetNamespaceId: string, copies: (Named & { id: string })[]): Transfer =>
  more => {
    const wanted = copies.map(x => ({
      configId: x.id,
      targetDataId: x.dataId,
      targetGroupName: x.group,
    }));
    return post(
      "v3/console/cs/config/clone",
      { targetNamespaceId, ...more },
      JSON.stringify(wanted),
    );
  };

/** Saves an archive. @param filter `ids`, or the filters of the list */
export async function exportArchive(namespace: string, filter: Fields): Promise<void> {
  const path = pathOf("nacre/admin/configs/export", { namespaceId: namespace, ...filter });
  // The login is a header, so the browser can't load this address by itself.
  const archive = await (await send("GET", path, { timeoutMs: transferTimeoutMs })).blob();
  const link = document.createElement("a");
  link.href = URL.createObjectURL(archive);
  link.download = `${namespaceName(namespace)}-${new Date().toISOString().slice(0, 10)}.zip`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
