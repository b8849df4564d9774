/** The last hour of an instance as a strip. */
import { clock, t } from "../../words/language";
import type { Happening, Instance } from "./answers";
import { isByPerson, wordOf } from "./events";
import { timelineOf, type Fare } from "./timeline";

const hour = 3_600_000;
const width = 240;

/** Full while callers get it, thin while it is offline, high while it is unhealthy. */
const bars: Record<Fare, { y: number; height: number } | undefined> = {
  works: { y: 5, height: 8 },
  idle: { y: 8, height: 2 },
  fails: { y: 2, height: 14 },
  absent: undefined,
};

/** @param events of this instance, the oldest first */
export function LastHour({
  instance,
  events,
}: {
  instance: Instance | undefined;
  events: readonly Happening[];
}) {
  const end = Date.now();
  const start = end - hour;
  const recent = events.filter(x => x.at > start);
  const text =
    recent.map(x => `${clock(x.at)} ${wordOf(x.what)}`).join(", ") ||
    t("no changes in the last hour");
  const place = (at: number) => ((at - start) / hour) * width;
  const now = {
    isThere: !!instance,
    isEnabled: !instance || instance.state !== "offline",
    isHealthy: instance?.reported.healthy ?? true,
  };
  return (
    <svg
      class="strip"
      viewBox={`0 0 ${width} 18`}
      preserveAspectRatio="none"
      role="img"
      aria-label={text}
    >
      <title>{text}</title>
      <line class="base" x1="0" x2={width} y1="9" y2="9" />
      {timelineOf(events, now, start, end).map(x => {
        const bar = bars[x.fare];
        return (
          bar && (
            <rect
              key={x.from}
              class={x.fare}
              x={place(x.from)}
              width={Math.max(1, place(x.to) - place(x.from))}
              {...bar}
            />
          )
        );
      })}
      {recent.filter(isByPerson).map(x => (
        <rect key={x.at} class="mark" x={place(x.at) - 1.5} y="0" width="3" height="18" />
      ))}
    </svg>
  );
}

/** The events of each address, the oldest first. */
export function eventsByAddress(history: readonly Happening[]): Map<string, Happening[]> {
  const all = new Map<string, Happening[]>();
  for (const x of [...history].sort((a, b) => a.at - b.at))
    for (const address of x.instances) {
      const known = all.get(`${x.service} ${address}`);
      if (known) known.push(x);
      else all.set(`${x.service} ${address}`, [x]);
    }
  return all;
}
