/** The address `#oidc?…`, to which the node sends the browser during a login at a provider. */
import { finishProviderLogin, startProviderLogin, takePendingLogin } from "../api/provider";
import { sentence, t } from "../words/language";
import { readPlace, replacePlace } from "./place";

/**
 * Continues the login if the address is part of one. Returns why it has failed, or "".
 * @param words ends when the translations are loaded
 */
export async function continueProviderLogin(words: Promise<unknown>): Promise<string> {
  const { page, query } = readPlace(location.hash);
  if (page !== "oidc") return "";
  const pending = takePendingLogin();
  replacePlace(pending?.hash || "#/"); // the code must not stay in the browser's history
  await words;
  try {
    if (query.has("start")) await startProviderLogin();
    else if (!pending) return t("This login was not started in this tab. Please try again.");
    else if (query.has("error"))
      return sentence("The identity provider rejected the login: {0}", query.get("error") ?? "");
    else await finishProviderLogin(pending, query);
    return "";
  } catch (failed) {
    return (failed as Error).message;
  }
}
