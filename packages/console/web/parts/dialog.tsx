import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { visible } from '../format.ts';

interface Props {
  readonly title: string;
  readonly onClose: () => void;
  /** Shows the dialog as a side panel, for the details of a row. */
  readonly isPanel?: boolean;
  readonly children: ComponentChildren;
}

/** A modal that is open while mounted. It focuses its first field, and restores the previous focus when it closes. */
export function Dialog({ title, onClose, isPanel = false, children }: Props) {
  const element = useRef<HTMLDialogElement>(null);
  const id = useId();
  useLayoutEffect(() => {
    const dialog = element.current!;
    const opener = document.activeElement as HTMLElement | null;
    dialog.showModal();
    const first = (kind: string) => dialog.querySelector<HTMLElement>(kind);
    if (!isPanel) (first('input, textarea') ?? first('[type=submit]'))?.focus();
    return () => {
      dialog.close();
      queueMicrotask(() => document.querySelector('dialog[open]') ?? opener?.focus());
    };
  }, []);
  const cancel = (event: Event) => {
    if (event.target !== element.current) return; // a file chooser was canceled
    event.preventDefault();
    onClose();
  };
  return (
    <dialog
      ref={element}
      class={isPanel ? 'panel' : undefined}
      aria-labelledby={id}
      onCancel={cancel}
      closedby={isPanel ? 'any' : undefined}
    >
      <div class="heading">
        <h2 id={id}>{visible(title)}</h2>
        <div class="actions">
          <button type="button" class="plain" onClick={onClose}>
            Close
          </button>
        </div>
      </div>
      {children}
    </dialog>
  );
}
