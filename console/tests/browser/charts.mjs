/** The scale and the time axis of charts. */
import assert from "node:assert/strict";
import { keepPicture, open, rewrite, test } from "./kit.mjs";

const series = valueAt => Array.from({ length: 120 }, (_, i) => valueAt(i));

/** The name of a series, its values, its scale, and the number of its lines. */
const cases = [
  ["push", series(() => null), [], 0],
  ["failed-requests", series(() => 0), ["0.2", "0.1", "0.0"], 1],
  ["grpc-clients", series(() => 29), ["30", "29", "28"], 1],
  ["http-connections", series(() => 1), ["2", "1", "0"], 1],
  ["requests", series(i => i * 15_000), ["2,000,000", "1,000,000", "0"], 1],
  ["changes", series(i => 50_000 + i), ["51,000", "50,000", "49,000"], 1],
  ["cpu", series(i => (i % 40 < 10 ? null : i)), ["200", "100", "0"], 3],
  ["slow-requests", series(i => (i % 60 === 0 ? 0.3 + i / 100 : null)), ["1.0", "0.5", "0.0"], 2],
];

/** What a chart shows, in pixels of the window. */
function measure(chart) {
  const labels = selector =>
    [...chart.querySelectorAll(selector)].map(label => {
      const { left, right, top, bottom } = label.getBoundingClientRect();
      return { text: label.textContent, left, right, x: (left + right) / 2, y: (top + bottom) / 2 };
    });
  const lines = [...chart.querySelectorAll(".line")];
  const last = lines.at(-1);
  const end = last && [...last.points].at(-1).matrixTransform(last.getScreenCTM());
  return {
    box: chart.getBoundingClientRect().toJSON(),
    scale: labels(".scale span"),
    times: labels(".time-axis span:not(:empty)"),
    lines: lines.length,
    end: end && { x: end.x, y: end.y },
  };
}

test("charts: a value and its time can be read from the axes", async page => {
  // Midnight is in the range, and the last time is near the edge.
  const midnight = new Date().setHours(0, 0, 0, 0);
  const [stepMs, endsAt] = [5000, midnight + 5000];
  await rewrite(page, "admin/charts", x =>
    Object.assign(x, { stepMs, endsAt, series: cases.map(([name, values]) => ({ name, values })) }),
  );
  await open(page, "node", ".charts");
  for (const width of [1366, 375]) {
    await page.setViewportSize({ width, height: 900 });
    await keepPicture(page, `charts-${width}`);
    for (const [i, [name, values, wantedScale, wantedLines]] of cases.entries()) {
      const { box, scale, times, lines, end } = await page
        .locator(".chart")
        .nth(i)
        .evaluate(measure);
      const where = `${name} at ${width} pixels`;
      const texts = [scale, times].map(all => all.map(x => x.text));
      assert.deepEqual([...texts, lines], [wantedScale, ["23:55", "00:00"], wantedLines]);
      assert.ok(times[0].right < times[1].left && times[1].right <= box.right, where);
      if (!end) continue;
      const index = values.findLastIndex(x => x !== null);
      const [top, , bottom] = wantedScale.map(x => Number(x.replaceAll(",", "")));
      const y = scale[0].y + ((top - values[index]) / (top - bottom)) * (scale[2].y - scale[0].y);
      const at = endsAt - (values.length - 1 - index) * stepMs;
      const x = times[1].x + ((at - midnight) / 300_000) * (times[1].x - times[0].x);
      assert.ok(Math.hypot(end.x - x, end.y - y) < 1, `${where}: ${[end.x, end.y]}, not ${[x, y]}`);
    }
  }
  await page.getByRole("img", { name: "Push latency (P99): no data" }).waitFor();
});
