/** The settings of a service and its clusters, which have one version. */
import { getValue, type Fields } from "../../../api/node";
import { changeSeen } from "../../../api/unchanged";
import { say } from "../../../parts/dialog";
import { useBase, type Facts } from "../../../parts/rebase";
import { sentence, t } from "../../../words/language";
import type { ServiceDetails } from "../answers";
import { fieldsOf, type ServiceId } from "../names";

export const servicePath = "v3/admin/ns/service";

export const detailsFields = (x: ServiceId): Fields => ({ ...fieldsOf(x), withVersion: true });

const factsOf = (x: ServiceDetails): Facts => [
  [t("Protection threshold"), String(x.protectThreshold)],
  [t("Selector"), x.selector.expression ?? ""],
  ...Object.entries(x.metadata).map(([key, value]): Facts[0] => [`${t("Metadata")} ${key}`, value]),
  ...Object.values(x.clusterMap).map((y): Facts[0] => [
    `${t("Health check")} ${y.clusterName}`,
    [
      ...(Object.values(y.healthChecker) as unknown[]),
      !y.useInstancePortForCheck && y.healthyCheckPort,
    ]
      .filter(Boolean)
      .join(" "),
  ]),
];

export const useSettings = (service: ServiceId, first: ServiceDetails) =>
  useBase(first, () => getValue<ServiceDetails>(servicePath, detailsFields(service)), factsOf);

/** Replaces settings. Returns the way back, which sends `before`. */
export async function store(
  { name }: ServiceId,
  { version }: ServiceDetails,
  path: string,
  [before, next]: [Fields, Fields],
) {
  const { after } = await changeSeen("PUT", path, next, { name, versions: [version] });
  if (!after) return undefined;
  return async () => {
    await changeSeen("PUT", path, before, after);
    say(sentence("{0}: previous settings restored", name));
  };
}
