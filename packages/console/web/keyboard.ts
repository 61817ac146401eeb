import { signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { recall, remember } from './memory.ts';

/** Returning `false` leaves the key to the browser. */
type Action = (event: KeyboardEvent) => unknown;

/** How long to wait for the second key of a shortcut such as `g t`. */
const SECOND_KEY_MS = 1500;

/** Single-character shortcuts can be turned off, for users of speech input or with motor impairments. */
export const usesLetters = signal(recall('letters') !== 'off');
usesLetters.subscribe((isOn) => remember('letters', isOn ? undefined : 'off'));

/** The most recently bound action of a key applies. */
const actions = new Map<string, Action[]>();
let gPressedAt = Number.NEGATIVE_INFINITY;

/**
 * Binds a key (`r`, `ArrowLeft`, `g t`) while the component is mounted. It does not apply in text fields and dialogs.
 */
export function useKey(key: string, action: Action): void {
  const newest = useRef(action);
  newest.current = action;
  useLayoutEffect(() => bindKey(key, (event) => newest.current(event)), [key]);
}

/** Returns a function that removes the binding. */
export function bindKey(key: string, action: Action): () => void {
  actions.set(key, [...(actions.get(key) ?? []), action]);
  return () => {
    const others = actions.get(key)!.filter((other) => other !== action);
    actions.set(key, others);
  };
}

addEventListener('keydown', (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return;
  if (document.querySelector('dialog[open]') !== null) return;
  const target = event.target as HTMLElement;
  if (target.matches('input:not([type=checkbox]), textarea, select')) {
    if (event.key === 'Escape') target.closest('main')?.focus({ preventScroll: true });
    return;
  }
  if (event.key.length === 1 && !usesLetters.value) return;
  const key = event.timeStamp - gPressedAt < SECOND_KEY_MS ? `g ${event.key}` : event.key;
  gPressedAt = key === 'g' ? event.timeStamp : Number.NEGATIVE_INFINITY;
  const action = actions.get(key)?.at(-1);
  if (action !== undefined && action(event) !== false) event.preventDefault();
});
