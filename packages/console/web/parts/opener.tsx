import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

interface Props {
  readonly label: string;
  readonly look?: 'primary' | 'plain';
  /** Renders the dialog, given the function that closes it. */
  readonly children: (close: () => void) => ComponentChildren;
}

/** A button and the dialog that it opens. */
export function Opener({ label, look, children }: Props) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class={look} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {label}
      </button>
      {isOpen && children(() => setOpen(false))}
    </>
  );
}
