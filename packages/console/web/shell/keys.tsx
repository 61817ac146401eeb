import { useLayoutEffect } from 'preact/hooks';
import { bindKey, useKey, usesLetters } from '../keyboard.ts';
import { paused } from '../live.ts';
import { Dialog } from '../parts/dialog.tsx';
import { Tick } from '../parts/field.tsx';
import { go, route } from '../route.ts';
import { session } from '../session.ts';
import { openSections } from './sections.ts';

/** Binds the shortcuts that work on every page. A page may override them. */
export function useCommonKeys(): void {
  useKey('j', () => moveInTable(1));
  useKey('k', () => moveInTable(-1));
  useKey('ArrowDown', () => focusedRow() !== null && moveInTable(1));
  useKey('ArrowUp', () => focusedRow() !== null && moveInTable(-1));
  useKey('Escape', () => go(route.value.path.slice(0, -1)));
  useKey('p', () => {
    paused.value = !paused.value;
  });
  useLayoutEffect(() => {
    const ends = openSections().flatMap(({ keys, path }) =>
      [...keys].map((key) => bindKey(`g ${key}`, () => go([path]))),
    );
    return () => {
      for (const end of ends) end();
    };
  }, [session.value]);
}

export function KeyList({ onClose }: { onClose: () => void }) {
  const keys = [
    ['/', 'find a topic, group or broker by name'],
    ...openSections().map(({ keys, name }) => [`g ${keys[0]}`, `go to ${name}`]),
    ['j k', 'next or previous row; the arrow keys also work in a table'],
    ['Enter', 'open the row'],
    ['Esc', 'close, or go up one level'],
    ['r', 'show the records of this topic'],
    ['p', 'pause or resume live updates'],
    ['?', 'show this list'],
  ];
  return (
    <Dialog title="Shortcuts" onClose={onClose}>
      <dl class="keys">
        {keys.map(([key, meaning]) => (
          <div key={key}>
            <dt>
              <kbd>{key}</kbd>
            </dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
      <Tick isOn={usesLetters.value} onChange={(isOn) => (usesLetters.value = isOn)}>
        Enable single-character shortcuts
      </Tick>
    </Dialog>
  );
}

function focusedRow(): Element | null {
  return document.activeElement?.closest('tbody tr') ?? null;
}

/** Focuses the link or button of the next row, or its first cell if it has neither. */
function moveInTable(step: 1 | -1): boolean {
  const row = focusedRow();
  const rows = [...(row?.parentElement ?? document).querySelectorAll('main tbody tr:not(.gap)')];
  const next =
    row === null ? rows.find((each) => each.getBoundingClientRect().top >= 0) : rows[rows.indexOf(row) + step];
  if (next === undefined) return row !== null;
  const target =
    next.querySelector<HTMLElement>('a, button') ?? Object.assign(next.querySelector('td')!, { tabIndex: -1 });
  target.focus({ preventScroll: true });
  target.scrollIntoView({ block: 'nearest' });
  return true;
}
