/** Removes a service without instances. */
import { useMe } from "../../../api/me";
import { changeSeen } from "../../../api/unchanged";
import { go, to } from "../../../frame/place";
import { Command } from "../../../parts/basics";
import { Ask, say } from "../../../parts/dialog";
import { sentence, t } from "../../../words/language";
import type { ServiceDetails } from "../answers";
import { curl } from "../curl";
import { fieldsOf, type ServiceId } from "../names";
import { settingFields } from "./settings-dialog";
import { servicePath as path, useSettings } from "./stored";

export function RemoveService(props: { service: ServiceId; details: ServiceDetails }) {
  const { service } = props;
  const [details, rebase] = useSettings(service, props.details);
  const me = useMe();
  return (
    <Ask
      title={sentence("Delete service {0}?", service.name)}
      confirm={t("Delete")}
      rebase={rebase}
      act={async () => {
        const seen = { name: service.name, versions: [details.version] };
        await changeSeen("DELETE", path, fieldsOf(service), seen);
        go(to("services", "", { ns: service.namespace }));
        say(sentence("Deleted {0}", service.name), async () => {
          const fields = { ...settingFields(service, details), ephemeral: details.ephemeral };
          await changeSeen("POST", path, fields, { ...seen, versions: [] });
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
