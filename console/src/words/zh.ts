/** Chinese, with the terms of Nacos. A test compares these texts with those of the pages. */
import { access } from "./zh/access";
import { ai } from "./zh/ai";
import { configurations } from "./zh/configurations";
import { frame } from "./zh/frame";
import { operation } from "./zh/operation";
import { publishing } from "./zh/publishing";
import { review } from "./zh/review";
import { services } from "./zh/services";
import { sites } from "./zh/sites";
import { terms } from "./zh/terms";

export const zh: Readonly<Record<string, string>> = {
  ...terms,
  ...sites,
  ...services,
  ...access,
  ...ai,
  ...configurations,
  ...frame,
  ...operation,
  ...publishing,
  ...review,
};
