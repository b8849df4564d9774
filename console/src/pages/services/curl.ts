/** Commands for changes that the command line of nacre doesn't have. */
import { pathOf, type Fields } from "../../api/node";
import { quoted } from "../../parts/basics";

/** The scripts are in the folder below which the node answers. */
const base = new URL(".", import.meta.url);

/** A parameter as an option. Plain values need no encoding. */
function optionOf(key: string, value: string): string {
  const option = /^[\w.:/@-]*$/.test(value) ? "-d" : "--data-urlencode";
  return `${option} ${quoted(`${key}=${value}`)}`;
}

/** @param needsLogin adds the header for the token, which the shell keeps in `$TOKEN` */
export function curl(
  method: "GET" | "POST" | "PUT" | "DELETE",
  path: string,
  fields: Fields,
  needsLogin: boolean,
): string {
  const login = needsLogin ? `-H "Authorization: Bearer $TOKEN" ` : "";
  if (method === "GET" || method === "DELETE")
    return `curl -X ${method} ${login}${quoted(new URL(pathOf(path, fields), base).href)}`;
  const data = Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => optionOf(key, String(value)));
  return `curl -X ${method} ${login}${quoted(new URL(path, base).href)} ${data.join(" ")}`;
}
