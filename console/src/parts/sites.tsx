/** What several pages show of other sites. */
import { duration, number, sentence, t } from "../words/language";
import { State } from "./basics";

export type StateOfSite = "current" | "evacuated" | "loading" | "stale";

/** Instances of another site that callers never get, by the reason. */
export type LeftOut = Readonly<Record<string, number>>;

export const leftOutCount = (x: LeftOut): number => Object.values(x).reduce((a, b) => a + b, 0);

export const age = (ms: number): string =>
  ms < 10_000 ? sentence("{0} s", number(ms / 1000, 1)) : duration(ms);

export function SiteState({ state }: { state: StateOfSite }) {
  switch (state) {
    case "current":
      return <State kind="works">{t("Current|site")}</State>;
    case "evacuated":
      return <State kind="warns">{t("Evacuated")}</State>;
    case "loading":
      return <State kind="idle">{t("Loading|site")}</State>;
    case "stale":
      return <State kind="fails">{t("Stale")}</State>;
  }
}
