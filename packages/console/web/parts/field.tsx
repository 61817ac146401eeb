import type { ComponentChildren, InputHTMLAttributes } from 'preact';
import { useState } from 'preact/hooks';

interface Props {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  /** Fills the remaining width of its line. */
  readonly isWide?: boolean;
}

interface FieldProps extends Props {
  readonly placeholder?: string | undefined;
  readonly size?: number;
  readonly type?: 'text' | 'search' | 'password';
  readonly autocomplete?: InputHTMLAttributes['autocomplete'];
  readonly required?: boolean;
  readonly isMono?: boolean;
  /** Makes it a text area with this many lines. */
  readonly lines?: number;
}

/** Holds a form's values. `bound(name)` returns the props that bind a field to one of them. */
export function useForm<Form extends Record<string, string>>(first: Form) {
  const [form, setForm] = useState(first);
  const bound = (name: keyof Form) => ({
    value: form[name] as string,
    onChange: (text: string) => setForm((old) => ({ ...old, [name]: text })),
  });
  return { form, setForm, bound };
}

/** Numbers use text inputs too, because a browser's number input rounds large values. */
export function Field({ label, value, onChange, isWide, isMono, lines, type, ...rest }: FieldProps) {
  const common = {
    value,
    class: isMono ? 'mono' : undefined,
    spellcheck: false,
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => onChange(currentTarget.value),
  };
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: either branch is one
    <label class={isWide || lines ? 'field wide' : 'field'}>
      <span>{label}</span>
      {lines === undefined ? (
        <input type={(type ?? 'text') as 'text'} autocomplete="off" autocapitalize="off" {...rest} {...common} />
      ) : (
        <textarea rows={lines} placeholder={rest.placeholder} required={rest.required} {...common} />
      )}
    </label>
  );
}

/** An option is a value, or a value and its label. */
export type Option = string | readonly [value: string, words: string];

export function Choice({ label, value, onChange, options }: Props & { options: readonly Option[] }) {
  return (
    <label class="field">
      <span>{label}</span>
      <select value={value} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
        {options.map((option) => {
          const [name, words] = typeof option === 'string' ? [option, option] : option;
          return (
            <option key={name} value={name}>
              {words}
            </option>
          );
        })}
      </select>
    </label>
  );
}

interface TickProps {
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
  /** Makes it a radio button in the group of this name. */
  readonly group?: string;
  readonly children: ComponentChildren;
}

export function Tick({ isOn, onChange, group, children }: TickProps) {
  return (
    <label class="tick">
      <input
        type={(group === undefined ? 'checkbox' : 'radio') as 'checkbox'}
        name={group}
        checked={isOn}
        onChange={({ currentTarget }) => onChange(currentTarget.checked)}
      />
      <span>{children}</span>
    </label>
  );
}

export function FileField({ label, onChange }: { label: string; onChange: (file: File | undefined) => void }) {
  return (
    <label class="field">
      <span>{label}</span>
      <input type="file" onChange={({ currentTarget }) => onChange(currentTarget.files?.[0])} />
    </label>
  );
}
