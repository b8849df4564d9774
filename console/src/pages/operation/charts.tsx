/** The last ten minutes of a node. */
import { Chart } from "../../parts/signs";
import { t } from "../../words/language";

type Values = (number | null)[];

/** `nacre/admin/charts` */
export interface Charts {
  stepMs: number;
  endsAt: number;
  series: { name: string; values: Values }[];
  requests: { name: string; perSecond: number; slowestMs: number | null }[];
}

/** Name, unit, digits, and the factor from the node's unit. */
const kinds = (): Record<string, [string, string, number, number]> => ({
  requests: [t("Requests"), "/s", 0, 1],
  "slow-requests": [t("Request latency (P99)"), "ms", 1, 1],
  push: [t("Push latency (P99)"), "ms", 1, 1],
  cpu: [t("CPU"), "%", 0, 1],
  memory: [t("Memory"), "MB", 0, 1e-6],
  "grpc-clients": [t("gRPC clients"), "", 0, 1],
  "http-connections": [t("HTTP connections"), "", 0, 1],
  instances: [t("Instances"), "", 0, 1],
  "failed-requests": [t("Failed requests"), "/s", 1, 1],
  changes: [t("Replicated changes"), "/s", 1, 1],
});

export const valuesOf = (charts: Charts, name: string): Values =>
  charts.series.find(x => x.name === name)?.values ?? [];

/** The newest known value. */
export const latest = (values: Values): number | undefined => values.findLast(x => x !== null);

export function NodeChart({ charts, name }: { charts: Charts; name: string }) {
  const [title, unit, digits, factor] = kinds()[name] ?? [name, "", 0, 1];
  const values = valuesOf(charts, name).map(x => x && x * factor);
  return (
    <Chart
      name={title}
      unit={unit}
      digits={digits}
      values={values}
      stepMs={charts.stepMs}
      endsAt={charts.endsAt}
      isBad={name === "failed-requests" && (latest(values) ?? 0) > 0}
    />
  );
}
