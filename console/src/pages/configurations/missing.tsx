/** Configurations that applications wait for, but that don't exist. */
import { useLive } from "../../api/live";
import { grouped, toConfig } from "../../frame/place";
import { ButtonLink, Notice } from "../../parts/basics";
import { byCount, phrase, sentence, t } from "../../words/language";
import type { Joined } from "../operation/obstacles";

interface Key {
  namespaceId: string;
  groupName: string;
  dataId: string;
}

/** A row of `nacre/admin/configs/missing` */
interface Missing extends Key {
  clients: number;
  ip: string;
  app: string;
  cause?: "namespace-name" | "namespace" | "group" | "extension";
  meant?: Key;
}

const noticesMax = 5;
const namesMax = 10;

const nameOf = (x: Key): string => grouped(x.groupName, x.dataId);

function causeOf(x: Missing, meant: Key): string {
  if (x.cause === "namespace-name")
    return sentence(
      "{0} is the name of a namespace. Applications need its ID, {1}.",
      x.namespaceId,
      meant.namespaceId,
    );
  if (x.cause === "namespace")
    return sentence(
      "It exists in the namespace {0}, but they ask in {1}.",
      meant.namespaceId,
      x.namespaceId,
    );
  if (x.cause === "group")
    return sentence(
      "It exists in the group {0}, but they ask in {1}.",
      meant.groupName,
      x.groupName,
    );
  return sentence("It exists with another extension, as {0}.", meant.dataId);
}

/** @param isEmpty otherwise, those without a likely cause are taken for optional ones */
export function MissingConfigs({ namespace, isEmpty }: { namespace: string; isEmpty: boolean }) {
  const fields = { namespaceId: namespace, node: "all" };
  const known = useLive<Joined<{ configs: Missing[] }>>("nacre/admin/configs/missing", fields);
  const all = known.answer?.joined?.configs ?? [];
  const explained = all.filter(x => x.meant);
  const others = isEmpty ? all.filter(x => !x.meant) : [];
  if (explained.length + others.length === 0) return null;
  return (
    <div class="notices">
      {explained.slice(0, noticesMax).map(x => (
        <Notice
          key={`${x.namespaceId} ${nameOf(x)}`}
          kind="warns"
          title={phrase(
            byCount(
              x.clients,
              "{0} client ({1}) waits for {2}, which doesn't exist",
              "{0} clients, such as {1}, wait for {2}, which doesn't exist",
            ),
            x.clients,
            x.app && x.app !== "unknown" ? `${x.app}, ${x.ip}` : x.ip,
            x.dataId,
          )}
          text={causeOf(x, x.meant!)}
          action={
            <ButtonLink
              kind="tiny"
              href={toConfig(x.meant!.namespaceId, x.meant!.groupName, x.meant!.dataId)}
            >
              {t("View")}
            </ButtonLink>
          }
        />
      ))}
      {explained.length > noticesMax && (
        <p class="soft">{sentence("and {0} more", explained.length - noticesMax)}</p>
      )}
      {others.length > 0 && (
        <Notice
          kind="warns"
          title={t("Applications wait for configurations that don't exist")}
          text={
            others.slice(0, namesMax).map(nameOf).join(", ") +
            (others.length > namesMax ? ", …" : "")
          }
        />
      )}
    </div>
  );
}
