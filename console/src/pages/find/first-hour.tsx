/** The start page of a node that has nothing yet: what to do first. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Status } from "../../api/answers";
import { useMe } from "../../api/me";
import { to } from "../../frame/place";
import { Choice, Command, Head } from "../../parts/basics";
import { phrase, t } from "../../words/language";

type Way = "curl" | "Spring" | "Dubbo";

/** Addresses as applications reach the node: that of the browser, on the node's own port. */
function examples(self: string): Record<Way, string> {
  const port = self.split(":").at(-1)!;
  const server = `${location.hostname}:${port}`;
  return {
    curl: `curl -X POST 'http://${server}/nacos/v1/ns/instance?serviceName=shop&ip=127.0.0.1&port=8080'`,
    Spring: `echo spring.cloud.nacos.server-addr=${server} >> src/main/resources/application.properties`,
    Dubbo: `echo dubbo.registry.address=nacos://${server} >> src/main/resources/application.properties`,
  };
}

const Step = ({
  isDone,
  title,
  text,
  children,
}: {
  isDone?: boolean;
  title: string;
  text: ComponentChildren;
  children?: ComponentChildren;
}) => (
  <li class={isDone ? "done" : undefined}>
    <div>
      <h2>{title}</h2>
      <p class="soft">{text}</p>
      {children}
    </div>
  </li>
);

export function FirstHour({ status, children }: { status: Status; children?: ComponentChildren }) {
  const me = useMe();
  const [way, choose] = useState<Way>("curl");
  const commands = examples(status.self);
  return (
    <>
      <Head
        title={t("Welcome to nacre")}
        answer={phrase(
          "{0} and has no services yet. They will appear here as they register.",
          <span class="works">{t("The node is ready")}</span>,
        )}
      />
      {children}
      <ol class="steps">
        <Step
          isDone
          title={t("Start a node")}
          text={phrase("{0} is running.", <code>{status.self}</code>)}
        />
        <Step
          title={t("Register a service")}
          text={t(
            "Applications with a Nacos SDK register automatically once they have the server address.",
          )}
        >
          <Choice
            legend={t("Client type")}
            hideLegend
            options={(Object.keys(commands) as Way[]).map(x => [x, x])}
            value={way}
            onChange={choose}
          />
          <Command text={commands[way]} />
        </Step>
        <Step
          title={t("Publish configuration")}
          text={phrase(
            "From a file, or {0}.",
            <a href={to("configurations", "~new")}>{t("use the editor")}</a>,
          )}
        >
          <Command text="nacre configs publish app.yaml app.yaml" />
        </Step>
        {!me.authentication && (
          <Step
            title={t("Secure the node")}
            text={t(
              "Anyone who can open this console can change all services and configurations. Create an administrator and enable authentication.",
            )}
          >
            <Command text="sudo nacre password nacos" />
          </Step>
        )}
      </ol>
    </>
  );
}
