/** Fields for passwords. */
import { useState } from "preact/hooks";
import { t } from "../words/language";

export const PasswordField = ({
  label,
  kind = "new-password",
  onInput,
}: {
  label: string;
  kind?: "new-password" | "current-password";
  onInput: (x: string) => void;
}) => (
  <label class="wide">
    {label}
    <input
      class="field"
      type="password"
      required
      autocomplete={kind}
      onInput={e => onInput(e.currentTarget.value)}
    />
  </label>
);

/** Asks twice. `onChange` gets an empty text while the two differ. */
export function NewPassword({ onChange }: { onChange: (x: string) => void }) {
  const [[first, second], set] = useState<[string, string]>(["", ""]);
  const update = (a: string, b: string) => {
    set([a, b]);
    onChange(a === b ? a : "");
  };
  return (
    <>
      <PasswordField label={t("New password")} onInput={x => update(x, second)} />
      <PasswordField label={t("Confirm password")} onInput={x => update(first, x)} />
      {second && first !== second && <p class="fails">{t("The passwords don't match")}</p>}
    </>
  );
}
