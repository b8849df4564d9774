/** Who gets a version: all clients, or some of them first. */
import { Choice, Notice } from "../../parts/basics";
import { number, plural, sentence, t } from "../../words/language";
import { matcher, wrongElement } from "./addresses";
import { grayNameOf, tagOf, type Audience, type Target } from "./changes";
import type { Everywhere } from "./listeners";

/** How many of the listening clients would see a gray version. */
export function countOf(audience: Audience, { clients }: Everywhere): number {
  if (audience.kind === "all") return clients.length;
  const matches = audience.kind === "addresses" ? matcher(audience.clients) : undefined;
  return clients.filter(x =>
    audience.kind === "tag" ? !!x.tag && x.tag === audience.tag : matches!(x.ip),
  ).length;
}

/** Why a gray version can't have these clients, or an empty text. */
export function complaintAbout(x: Audience): string {
  if (x.kind === "tag")
    return !x.tag.trim() || /^[\w.:-]{1,16}$/.test(x.tag)
      ? ""
      : t("Tags can have up to 16 characters: letters, digits and _ - . :");
  const wrong = x.kind === "addresses" ? wrongElement(x.clients) : undefined;
  return wrong === undefined ? "" : sentence("{0} is not a valid IP address or CIDR range", wrong);
}

export const isComplete = (x: Audience): boolean =>
  !complaintAbout(x) &&
  (x.kind === "all" || !!(x.kind === "tag" ? x.tag : x.clients).replace(/[\s,]/g, ""));

/** The field for addresses or a tag, with the number of clients that it matches. */
export function ClientsField({
  value,
  state,
  onChange,
}: {
  value: Exclude<Audience, { kind: "all" }>;
  state: Everywhere | undefined;
  onChange: (x: Audience) => void;
}) {
  const complaint = complaintAbout(value);
  const isTag = value.kind === "tag";
  return (
    <label class="wide">
      {isTag ? t("Tag") : t("IP addresses")}
      <input
        class="field"
        spellcheck={false}
        autocomplete="off"
        value={isTag ? value.tag : value.clients}
        aria-invalid={!!complaint}
        onInput={e => {
          const text = e.currentTarget.value;
          onChange(
            isTag ? { kind: "tag", tag: text.trim() } : { kind: "addresses", clients: text },
          );
        }}
      />
      <span class={complaint ? "fails hint" : "soft hint"} role="status">
        {complaint ||
          [
            isTag
              ? t("Clients send it in the header Vipserver-Tag, or as the label app_Vipserver-Tag.")
              : t("IP addresses or CIDR ranges, separated by commas."),
            state &&
              sentence(
                "Matches {0} of {1}.",
                number(countOf(value, state)),
                plural(state.clients.length, "listener"),
              ),
          ]
            .filter(Boolean)
            .join(" ")}
      </span>
    </label>
  );
}

/** A rollout ends with the version for all clients. */
const inSteps: Target = { kind: "all", isInSteps: true };

export function AudienceFields({
  value,
  state,
  hasSteps,
  onChange,
}: {
  value: Target;
  state: Everywhere | undefined;
  /** Whether a rollout can start. */
  hasSteps: boolean;
  onChange: (x: Target) => void;
}) {
  const replaced = state?.grayVersions.find(x => x.name === grayNameOf(value));
  const beta = state?.grayVersions.find(x => x.name === "beta");
  const tagged = state?.grayVersions.find(x => x.name.startsWith("tag_"));
  const first = beta?.clients ?? state?.clients[0]?.ip ?? "";
  const count = state?.clients.length;
  return (
    <>
      <Choice<Audience["kind"] | "steps">
        legend={t("Publish to")}
        value={value.isInSteps ? "steps" : value.kind}
        options={[
          [
            "all",
            count && count > 1 ? sentence("All {0}", plural(count, "client")) : t("All clients"),
          ],
          ...(hasSteps || value.isInSteps ? [["steps", t("In steps")] as ["steps", string]] : []),
          ["addresses", t("Gray release by IP")],
          ["tag", t("Gray release by tag")],
        ]}
        onChange={kind =>
          onChange(
            kind === "steps"
              ? inSteps
              : kind === "all"
                ? { kind }
                : kind === "tag"
                  ? { kind, tag: tagOf(tagged?.name ?? "") }
                  : { kind, clients: first },
          )
        }
      />
      {value.kind !== "all" && <ClientsField value={value} state={state} onChange={onChange} />}
      {value.isInSteps && (
        <p class="soft">
          {t(
            "The new version goes to one address, a quarter, and then all. You take each step under Gray versions, and can stop at any time.",
          )}
        </p>
      )}
      {replaced && (
        <p class="person">
          {replaced.name === "beta"
            ? sentence(
                "This replaces the gray version for {0}.",
                replaced.clients.replaceAll(",", ", "),
              )
            : sentence("This replaces the gray version for the tag {0}.", tagOf(replaced.name))}
        </p>
      )}
      {!!state?.missing.length && (
        <Notice
          kind="fails"
          title={sentence(
            "{0} didn't respond, so its listeners are not counted.",
            state.missing.join(", "),
          )}
        />
      )}
    </>
  );
}
