/** Fields of forms, with their labels. */

interface FieldProps {
  label: string;
  value: string;
  onChange: (x: string) => void;
}

export const TextField = ({
  label,
  value,
  onChange,
  hint,
  isRequired = false,
}: FieldProps & { hint?: string | undefined; isRequired?: boolean }) => (
  <label class="wide">
    {label}
    <input
      class="field"
      required={isRequired}
      spellcheck={false}
      autocomplete="off"
      value={value}
      onInput={e => onChange(e.currentTarget.value)}
    />
    {hint && <span class="soft hint">{hint}</span>}
  </label>
);

export const CodeField = ({
  label,
  value,
  onChange,
  complaint,
  rows = 10,
  placeholder,
}: FieldProps & { complaint: string; rows?: number; placeholder?: string }) => (
  <label class="wide">
    {label}
    <textarea
      class="field code"
      rows={rows}
      placeholder={placeholder}
      spellcheck={false}
      aria-invalid={!!complaint}
      value={value}
      onInput={e => onChange(e.currentTarget.value)}
    />
    <span class="fails hint" role="status">
      {complaint}
    </span>
  </label>
);
