/** Removes a service without instances. */
import { useMe } from "../../../api/me";
import { change } from "../../../api/node";
import { go, to } from "../../../frame/place";
import { Command } from "../../../parts/basics";
import { Ask, say } from "../../../parts/dialog";
import { sentence, t } from "../../../words/language";
import type { ServiceDetails } from "../answers";
import { curl } from "../curl";
import { fieldsOf, type ServiceId } from "../names";
import { settingFields } from "./settings-dialog";

const path = "v3/admin/ns/service";

export function RemoveService({
  service,
  details,
}: {
  service: ServiceId;
  details: ServiceDetails;
}) {
  const me = useMe();
  return (
    <Ask
      title={sentence("Delete service {0}?", service.name)}
      confirm={t("Delete")}
      act={async () => {
        await change("DELETE", path, fieldsOf(service));
        go(to("services", "", { ns: service.namespace }));
        say(sentence("Deleted {0}", service.name), async () => {
          await change("POST", path, {
            ...settingFields(service, details),
            ephemeral: details.ephemeral,
          });
          say(sentence("Created {0}", service.name));
        });
      }}
    >
      <p class="effect">
        {t(
          "This service has no instances. Its settings will be lost, even if an application registers it again.",
        )}
      </p>
      <Command text={curl("DELETE", path, fieldsOf(service), me.authentication)} />
    </Ask>
  );
}
