/** The name under which DNS or xDS show a service. */
import { CopyButton, Name } from "../../parts/basics";
import { sentence, t } from "../../words/language";
import type { ServiceSummary } from "./answers";

export function HostName({ of: service }: { of: ServiceSummary | undefined }) {
  const shown = service?.dns ?? service?.xds;
  if (!shown) return null;
  const protocol = service?.dns ? "DNS" : "xDS";
  return (
    <p class="soft">
      {shown.name ? (
        <>
          {sentence("{0} name:", protocol)}{" "}
          <code>
            <Name text={shown.name} />
          </code>{" "}
          <CopyButton text={shown.name} />
        </>
      ) : (
        sentence("No {0} name: {1}.", protocol, t(shown.problem ?? ""))
      )}
    </p>
  );
}
