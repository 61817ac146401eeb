import { signal } from '@preact/signals';
import { visible } from '../format.ts';

const SHOWN_MS = 8000;

const text = signal('');
let timer: ReturnType<typeof setTimeout> | undefined;

/** Briefly shows the outcome of a change. */
export function notify(outcome: string): void {
  text.value = visible(outcome);
  clearTimeout(timer);
  timer = setTimeout(() => {
    text.value = '';
  }, SHOWN_MS);
}

export function Notice() {
  return (
    <div class="notice" role="status">
      {text.value}
    </div>
  );
}
