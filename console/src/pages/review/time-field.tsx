/** When a draft is published. */
import { useState } from "preact/hooks";
import { Choice } from "../../parts/basics";
import { sentence, t } from "../../words/language";

/** A local time as the field contains it. */
const textOf = (at: number): string =>
  new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/**
 * `at` is in milliseconds since 1970, and 0 without a time.
 * @param without the name of the option without a time
 */
export function usePublishTime(without: string, proposed: number | null = null) {
  const first = proposed && proposed > Date.now() ? proposed : 0;
  const [hasTime, choose] = useState(first > 0);
  const [time, set] = useState(first);
  const [text, type] = useState(first ? textOf(first) : "");
  const isPast = hasTime && !!text && !(time > Date.now());
  const field = (
    <>
      <Choice
        legend={t("Publish time")}
        options={[
          ["approval", without],
          ["time", t("Schedule")],
        ]}
        value={hasTime ? "time" : "approval"}
        onChange={x => choose(x === "time")}
      />
      {hasTime && (
        <label class="wide">
          {t("Time")}
          <input
            class="field"
            type="datetime-local"
            required
            value={text}
            onInput={e => {
              type(e.currentTarget.value);
              set(new Date(e.currentTarget.value).getTime());
            }}
          />
          <span class={isPast ? "fails" : "soft"}>
            {isPast
              ? t("Select a time in the future.")
              : sentence("Time zone: {0}", Intl.DateTimeFormat().resolvedOptions().timeZone)}
          </span>
        </label>
      )}
    </>
  );
  return { at: hasTime ? time : 0, isReady: !hasTime || (!!text && !isPast), field };
}
