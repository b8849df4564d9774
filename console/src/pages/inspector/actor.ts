/** One actor, and what may be wrong with it. */
import { duration, sentence, t } from "../../words/language";

export interface Actor {
  id: number;
  parent: number;
  kind: string;
  key: string;
  state: "running" | "unresponsive" | "restarting";
  stuck?: { message: string; forMs: number };
  restartable: boolean;
  summary: string;
  messagesHandled: number;
  mailboxLength: number;
  restarts: number;
  lastFailure: string;
  lastFailureAt: number | null;
  ageMs: number;
  details?: unknown;
}

/** The numbers of such an actor mean nothing. */
export const isInTrouble = (x: Actor | undefined): boolean => !!x && x.state !== "running";

/**
 * So many messages are more than the next few milliseconds can handle. The inspector's queue holds
 * the answers for the report that shows it.
 */
export const hasBacklog = (x: Actor | undefined): boolean =>
  !!x && x.kind !== "inspector" && x.mailboxLength > 10;

/** Unlike the id, this survives a restart. */
export const identityOf = (x: Actor): string => `${x.parent} ${x.kind} ${x.key}`;

/** Services are `namespace@@group@@name`, and those of Dubbo have a package. */
export const shortName = (key: string): string =>
  key
    .split("@@")
    .at(-1)!
    .replace(/^(?:providers|consumers):(?:\w+\.)+/, "")
    .replace(/^\d{13}_(.+)_(\d+)$/, "$1:$2"); // the id of a connection

export const titleOf = (x: Actor): string => `${x.kind} ${shortName(x.key)}`.trim();

export const troubleOf = (x: Actor): string =>
  x.state === "restarting" ? t("restarting") : x.stuck ? t("stuck") : t("unresponsive");

export function activityOf(x: Actor): string {
  if (x.stuck) return sentence("Stuck on {0} for {1}", x.stuck.message, duration(x.stuck.forMs));
  if (x.state === "unresponsive") return t("Waiting for a thread, or working through its queue");
  if (x.state === "restarting") return sentence("Restarting after {0}", x.lastFailure);
  return x.summary;
}
