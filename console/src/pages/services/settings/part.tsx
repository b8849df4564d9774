/** The settings of a service: protection, health checks and metadata. */
import { useLive } from "../../../api/live";
import { useMe } from "../../../api/me";
import { Act } from "../../../parts/act";
import { openDialog } from "../../../parts/dialog";
import { Waiting } from "../../../parts/waiting";
import { phrase, sentence, t } from "../../../words/language";
import type { Cluster, Metadata, ServiceDetails, Why } from "../answers";
import type { ServiceId } from "../names";
import { mayChange } from "../rights";
import { CheckDialog } from "./check-dialog";
import { RemoveService } from "./remove-service";
import { SettingsDialog } from "./settings-dialog";
import { detailsFields, servicePath } from "./stored";

export function SettingsPart({ service, why }: { service: ServiceId; why: Why }) {
  const me = useMe();
  const details = useLive<ServiceDetails>(servicePath, detailsFields(service));
  const { answer, refusal } = details;
  if (refusal && why.services.length === 0)
    return <p>{t("This service doesn't currently exist, so it has no settings.")}</p>;
  if (!answer) return <Waiting of={details} />;
  const canChange = mayChange(me, service);
  return (
    <section class="stack loose" aria-label={t("Settings")}>
      <dl class="facts loose">
        <dt>{t("Protection threshold")}</dt>
        <dd>
          {answer.protectThreshold}
          <p class="soft">
            <Protection of={answer.protectThreshold} />
          </p>
        </dd>
        <dt>{t("Health check")}</dt>
        <dd>
          <HealthChecks service={service} details={answer} canChange={canChange} />
        </dd>
        <dt>{t("Metadata")}</dt>
        <dd>
          <MetadataList of={answer.metadata} />
        </dd>
        {answer.selector.type === "label" && (
          <>
            <dt>{t("Selector")}</dt>
            <dd>
              <code>{answer.selector.expression}</code>
            </dd>
          </>
        )}
      </dl>
      {canChange ? (
        <div class="row">
          <Act
            onClick={() =>
              openDialog(<SettingsDialog service={service} details={answer} why={why} />)
            }
          >
            {t("Edit…")}
          </Act>
          {why.found === 0 && (
            <Act onClick={() => openDialog(<RemoveService service={service} details={answer} />)}>
              {t("Delete service…")}
            </Act>
          )}
        </div>
      ) : (
        <p class="soft">{t("You have read-only access to this service.")}</p>
      )}
    </section>
  );
}

function Protection({ of: threshold }: { of: number }) {
  if (threshold <= 0)
    return <>{t("Consumers get unhealthy instances only if none are healthy.")}</>;
  return (
    <>
      {sentence(
        "If {0}% of the instances or fewer are healthy, consumers get all of them, so that the healthy ones are not overloaded.",
        Math.round(threshold * 1000) / 10,
      )}
    </>
  );
}

export function MetadataList({ of: metadata }: { of: Metadata }) {
  const pairs = Object.entries(metadata);
  if (pairs.length === 0) return <span class="soft">{t("none")}</span>;
  return (
    <ul>
      {pairs.map(([key, value]) => (
        <li key={key}>
          <code>
            {key}={value}
          </code>
        </li>
      ))}
    </ul>
  );
}

function HealthChecks({
  service,
  details,
  canChange,
}: {
  service: ServiceId;
  details: ServiceDetails;
  canChange: boolean;
}) {
  const clusters = Object.values(details.clusterMap);
  if (details.ephemeral)
    return (
      <>
        {t("none")}
        <p class="soft">
          {t("Ephemeral instances report their health through heartbeats or connections.")}
        </p>
      </>
    );
  if (clusters.length === 0)
    return (
      <span class="soft">{t("Health checks start when a cluster has its first instance.")}</span>
    );
  return (
    <ul class="stack">
      {clusters.map(x => (
        <li key={x.clusterName} class="row">
          <span>
            <CheckSummary of={x} />{" "}
            {x.clusterName !== "DEFAULT" && (
              <span class="soft">{phrase("cluster {0}", x.clusterName)}</span>
            )}
          </span>
          {canChange && (
            <Act
              kind="tiny"
              onClick={() => openDialog(<CheckDialog service={service} details={details} of={x} />)}
            >
              {t("Edit…")}
            </Act>
          )}
        </li>
      ))}
    </ul>
  );
}

function CheckSummary({ of: x }: { of: Cluster }) {
  const { type, path, expectedResponseCode, cmd } = x.healthChecker;
  const port = x.useInstancePortForCheck
    ? t("on the instance port")
    : sentence("on port {0}", x.healthyCheckPort);
  if (type === "NONE") return <>{t("none (set manually)")}</>;
  return (
    <>
      {type} {port}
      {type === "HTTP" && (
        <span class="soft">
          {": "}
          {phrase("{0} must return {1}", <code>{path}</code>, expectedResponseCode)}
        </span>
      )}
      {type === "MYSQL" && cmd && (
        <span class="soft">
          {": "}
          <code>{cmd}</code>
        </span>
      )}
    </>
  );
}
