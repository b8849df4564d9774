/** Leads to the API reference. That page sends its visitors here if they have to log in first. */
import { useEffect } from "preact/hooks";
import { urlOf } from "../api/node";
import { readPlace } from "../frame/place";
import { t } from "../words/language";

export function ReferencePage() {
  const url = urlOf("reference.html");
  url.hash = readPlace(location.hash).name;
  useEffect(() => location.replace(url), []);
  // For a user who has chosen to stay because of unsaved texts.
  return (
    <a href={url.href} target="_blank">
      {t("API reference")}
    </a>
  );
}
