/** Texts, numbers and times in the language of the reader. The English text is the key. */
import type { ComponentChildren } from "preact";
import { setting } from "../api/settings";

export type Language = "en" | "zh";

export const language: Language =
  setting("language") === "zh" || (!setting("language") && navigator.language.startsWith("zh"))
    ? "zh"
    : "en";

export const locale = language === "zh" ? "zh-CN" : "en-GB";

let words: Readonly<Record<string, string>> = {};

/** Loads the translations. Call this before anything is drawn. */
export async function loadWords(): Promise<void> {
  document.documentElement.lang = locale;
  if (language === "zh") words = (await import("./zh")).zh;
}

/** For pages that load their own translations. */
export function addWords(more: typeof words): void {
  words = { ...words, ...more };
}

/**
 * Translates a text. Each text is written out at the call, because a test looks for them. A context
 * such as that of `"History|service"` gives one English word several translations.
 */
export const t = (text: string): string => words[text] ?? text.replace(/\|\w+$/, "");

/** The form of a sentence that fits a number. Only the plural has a translation. */
export const byCount = (count: number, one: string, many: string): string =>
  count === 1 && language === "en" ? one : many;

/**
 * Puts elements into a sentence: `phrase("{0} of {1} nodes work.", …)`. Languages may order them
 * differently.
 */
export function phrase(text: string, ...parts: ComponentChildren[]): ComponentChildren[] {
  return t(text)
    .split(/\{(\d)\}/)
    .map((x, i) => (i % 2 ? parts[Number(x)] : x));
}

/** The same for plain text, as in titles and labels. */
export function sentence(text: string, ...parts: (string | number)[]): string {
  return t(text).replace(/\{(\d)\}/g, (_, i: string) => String(parts[Number(i)]));
}

export function number(value: number, digits = 0): string {
  return value.toLocaleString(locale, {
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  });
}

/** "1 instance" or "3 instances". Chinese has no plural, but a word between both. */
export function plural(count: number, one: string, many = `${t(one)}s`): string {
  return `${number(count)} ${words[one] ?? (count === 1 ? t(one) : many)}`;
}

export function bytes(value: number): string {
  const units = ["B", "kB", "MB", "GB", "TB"];
  const step = Math.min(units.length - 1, Math.floor(Math.log10(Math.max(value, 1)) / 3));
  const short = value / 1000 ** step;
  return `${number(short, short < 10 && step > 0 ? 1 : 0)} ${units[step]!}`;
}

/** Hours and minutes; with the day if it isn't today. */
export function clock(at: number): string {
  const date = new Date(at);
  const isToday = date.toDateString() === new Date().toDateString();
  return date.toLocaleString(locale, {
    hour: "2-digit",
    minute: "2-digit",
    ...(!isToday && { day: "numeric", month: "short" }),
  });
}

/** Hours and minutes, where there is no room for the day. */
export const timeOfDay = (at: number): string =>
  new Date(at).toLocaleTimeString(locale, { hour: "2-digit", minute: "2-digit" });

export const exactTime = (at: number): string => new Date(at).toLocaleString(locale);

/** "4 min ago" or "in 2 h". */
export function relativeTime(at: number, now = Date.now()): string {
  const minutes = (at - now) / 60_000;
  const size = Math.abs(minutes);
  if (size * 60 < 1) return t("just now");
  const [value, unit]: [number, Intl.RelativeTimeFormatUnit] =
    size < 1
      ? [minutes * 60, "second"]
      : size < 60
        ? [minutes, "minute"]
        : size < 48 * 60
          ? [minutes / 60, "hour"]
          : [minutes / 1440, "day"];
  return new Intl.RelativeTimeFormat(locale, {
    style: "narrow",
  }).format(Math.round(value), unit);
}

/** "40 seconds", "4 min", "2 h" or "3 days". */
export function duration(ms: number): string {
  const format = (value: number, unit: string) =>
    new Intl.NumberFormat(language, { style: "unit", unit, unitDisplay: "short" }).format(
      Math.round(value),
    );
  const s = ms / 1000;
  if (s < 1) return format(ms, "millisecond");
  if (s < 90) return format(s, "second");
  if (s < 90 * 60) return format(s / 60, "minute");
  return s < 48 * 3600 ? format(s / 3600, "hour") : format(s / 86_400, "day");
}
