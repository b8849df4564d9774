/** Namespaces appear by their names, because Nacos generates UUIDs as their ids. */
import type { NamespaceRow, Namespaces } from "../api/answers";
import { useLive } from "../api/live";

export const namespacesPath = "nacre/admin/namespaces";

let known: NamespaceRow[] | undefined;

/** The namespaces that the user may see. The frame follows them for all pages. */
export function useNamespaces(): NamespaceRow[] | undefined {
  const { answer, refusal } = useLive<Namespaces>(namespacesPath);
  known = answer?.namespaces ?? known ?? (refusal && []);
  return known;
}

/** For plain texts. A namespace that nobody has created only has its id. */
export function namespaceName(id: string): string {
  if (!known) return "…";
  const name = known.find(x => x.namespaceId === id)?.name || id;
  const isShared = known.some(x => x.name === name && x.namespaceId !== id);
  return isShared ? `${name} (${id.slice(0, 8)})` : name;
}

export function Namespace({ id }: { id: string }) {
  useNamespaces();
  return <span title={id}>{namespaceName(id)}</span>;
}

/** The options of a `select`. */
export const namespaceOptions = (all: NamespaceRow[]) =>
  all.map(x => (
    <option key={x.namespaceId} value={x.namespaceId}>
      {namespaceName(x.namespaceId)}
    </option>
  ));
