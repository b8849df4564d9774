import { useEffect, useState } from "preact/hooks";
import type { Known } from "../api/live";
import { useMe } from "../api/me";
import { Refusal } from "../api/node";
import { to } from "../frame/place";
import { phrase, t } from "../words/language";
import { ButtonLink, Head, Terminal } from "./basics";
import { Namespace } from "./namespace";

/** Shown instead of a part whose answer is not there yet, or was refused. */
export function Waiting({ of }: { of: Known<unknown> }) {
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    // Most answers are faster than a reader could notice.
    const timer = setTimeout(() => setSlow(true), 400);
    return () => clearTimeout(timer);
  }, []);
  if (of.refusal) return <Refused refusal={of.refusal} />;
  return isSlow ? (
    <p class="soft" role="status">
      {t("Loading…")}
    </p>
  ) : null;
}

export function Refused({ refusal }: { refusal: Refusal }) {
  const me = useMe();
  return (
    <p class="soft" role="alert">
      {refusal.lacksPermission && me.user
        ? phrase(
            "{0} doesn't have permission to view this. Ask an administrator for access.",
            <strong>{me.user}</strong>,
          )
        : refusal.message}
    </p>
  );
}

/** The page for things that don't exist, or no longer. */
export const MissingPage = ({
  answer,
  hint,
  command,
}: {
  answer: string;
  hint?: string;
  command: string;
}) => (
  <>
    <div class="blank">
      <Head title={t("Not found")} answer={answer} />
      <p class="soft">{hint ?? t("It may be in another namespace, or it was deleted.")}</p>
      <ButtonLink href={to("")}>{t("Search all namespaces")}</ButtonLink>
    </div>
    <Terminal commands={[command]} />
  </>
);

/** Lists only contain what the user may read, so without a permission they would look empty. */
export const NoAccess = ({ namespace }: { namespace: string }) => (
  <div class="blank">
    <Head
      title={t("Access denied")}
      answer={phrase(
        "You don't have permission to view this in {0}.",
        <Namespace id={namespace} />,
      )}
    />
    <p class="soft">{t("Select another namespace, or ask an administrator for access.")}</p>
  </div>
);
