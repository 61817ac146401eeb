import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { afterPaint } from '../after-paint.ts';

/** In pixels. It must match the row height in style.css. */
export const ROW_HEIGHT = 32;

/** A table with at most this many rows is rendered in full, and its rows may have any height. */
const WHOLE_ROWS_MAX = 60;
/** Extra rows above and below the viewport, for keyboard navigation and fast scrolling. The first paint omits them. */
const SPARE_ROWS = 8;

/** Returns the range of rows to render. `to` is exclusive. */
export function useRowsOnScreen(body: RefObject<HTMLElement | null>, rows: number): [from: number, to: number] {
  const [first, setFirst] = useState(0);
  const [fitting, setFitting] = useState(rowsFitting);
  const [spare, setSpare] = useState(0);
  const isWhole = rows <= WHOLE_ROWS_MAX;
  useEffect(() => {
    if (isWhole) return;
    const measure = () => {
      setFirst(Math.floor(-(body.current?.getBoundingClientRect().top ?? 0) / ROW_HEIGHT));
      setFitting(rowsFitting);
    };
    void afterPaint().then(() => setSpare(SPARE_ROWS));
    const ended = new AbortController();
    for (const event of ['scroll', 'resize']) addEventListener(event, measure, { capture: true, signal: ended.signal });
    return () => ended.abort();
  }, [isWhole]);
  if (isWhole) return [0, rows];
  const top = Math.max(0, Math.min(first, rows - fitting));
  return [Math.max(0, top - spare), Math.min(rows, top + fitting + spare)];
}

function rowsFitting(): number {
  return Math.ceil(innerHeight / ROW_HEIGHT);
}
