import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { count, UNKNOWN, visible } from '../format.ts';
import { route, setQuery } from '../route.ts';
import { ROW_HEIGHT, useRowsOnScreen } from './rows-on-screen.ts';

export interface Column<Row> {
  readonly name: string;
  readonly cell: (row: Row) => ComponentChildren;
  /** Makes the column sortable. Numbers sort descending first, and unknown values come last. */
  readonly sort?: (row: Row) => number | string | null | undefined;
  /** CSS classes of the cells: `number`, `mono` (never for numbers), `rest` to fill the width, `wraps` in short tables. */
  readonly is?: string;
  /** The tooltip of the column header. */
  readonly title?: string;
}

interface Props<Row> {
  readonly label: string;
  readonly rows: readonly Row[];
  readonly columns: readonly (Column<Row> | false)[];
  readonly keyOf: (row: Row) => string | number;
  /** The URL parameter that stores the sort order. */
  readonly sortName?: string;
  /** The default sort order: a column name, prefixed with `-` for descending. */
  readonly order?: string;
  /** Applied after sorting, so that typing does not sort again. Keep the function's identity stable. */
  readonly filter?: ((row: Row) => boolean) | undefined;
  /** Shown instead of the table if it has no rows. */
  readonly empty?: ComponentChildren;
  /** Called with the rows that are rendered. */
  readonly onScreen?: (rows: readonly Row[]) => void;
}

/** Text is truncated to this length, because no cell is wide enough to show more. */
export const CELL_CHARACTERS_MAX = 300;

const calm = matchMedia('(prefers-reduced-motion: reduce)');

/** A virtualized table: it renders only the visible rows and a few around them. */
export function Table<Row>(props: Props<Row>) {
  const { label, rows, keyOf, filter, sortName = 'sort', onScreen } = props;
  const columns = props.columns.filter((column) => column !== false);
  const order = route.value.query.get(sortName) ?? props.order ?? '';
  const sorted = useMemo(() => inOrder(rows, columns, order), [rows, order]);
  const kept = useMemo(() => (filter === undefined ? sorted : sorted.filter(filter)), [sorted, filter]);
  const body = useRef<HTMLTableSectionElement>(null);
  const [from, to] = useRowsOnScreen(body, kept.length);
  const drawn = kept.slice(from, to);
  useEffect(() => onScreen?.(drawn), [kept, from, to]);
  if (kept.length === 0 && props.empty !== undefined) return <div class="empty">{props.empty}</div>;
  return (
    <Scroller label={label}>
      <table aria-label={label} aria-rowcount={kept.length + 1}>
        <thead>
          <tr aria-rowindex={1}>
            {columns.map((column) => (
              <Head key={column.name} column={column} order={order} onSort={(next) => setQuery({ [sortName]: next })} />
            ))}
          </tr>
        </thead>
        <tbody ref={body}>
          <Gap rows={from} />
          {drawn.map((row, index) => (
            <tr key={keyOf(row)} aria-rowindex={from + index + 2}>
              {columns.map(({ name, cell, is }) => (
                <td key={name} class={is}>
                  {cell(row)}
                </td>
              ))}
            </tr>
          ))}
          <Gap rows={kept.length - to} />
        </tbody>
      </table>
    </Scroller>
  );
}

/** A column of untrusted text. */
export function textColumn<Row>(name: string, of: (row: Row) => string | null | undefined, is = ''): Column<Row> {
  return { name, cell: (row) => visible(of(row)?.slice(0, CELL_CHARACTERS_MAX) || UNKNOWN), sort: of, is };
}

/** A sortable column of numbers. */
export function numberColumn<Row>(
  name: string,
  of: (row: Row) => number | null | undefined,
  format: (value: number | null | undefined) => string = count,
  title = '',
): Column<Row> {
  return { name, cell: (row) => format(of(row)), sort: of, is: 'number', ...(title && { title }) };
}

/** If the table is too wide, its first two columns stay fixed and the keyboard can scroll the rest. */
function Scroller({ label, children }: { label: string; children: ComponentChildren }) {
  const element = useRef<HTMLDivElement>(null);
  const [scrolls, setScrolls] = useState(false);
  useLayoutEffect(() => {
    const frame = element.current!;
    const observer = new ResizeObserver(() => {
      const isWide = frame.scrollWidth > frame.clientWidth;
      // Set it only when needed, because it makes the browser recompute the style of every cell.
      if (isWide)
        frame.style.setProperty('--first-column', `${frame.querySelector('th')?.getBoundingClientRect().width}px`);
      else frame.style.removeProperty('--first-column');
      setScrolls(isWide || frame.scrollHeight > frame.clientHeight);
    });
    for (const observed of [frame, frame.firstElementChild!]) observer.observe(observed);
    const tinting = tintChanges(frame);
    return () => {
      observer.disconnect();
      tinting.disconnect();
    };
  }, []);
  return (
    <div ref={element} class="scroller" {...(scrolls && { tabIndex: 0, role: 'group', 'aria-label': label })}>
      {children}
    </div>
  );
}

function Head<Row>({ column, order, onSort }: { column: Column<Row>; order: string; onSort(order: string): void }) {
  const { name, sort, is = '', title } = column;
  const direction = order === name ? 'ascending' : order === `-${name}` ? 'descending' : undefined;
  const falls = direction === undefined ? is.includes('number') : direction === 'ascending';
  return (
    <th scope="col" class={is} title={title} aria-sort={direction}>
      {sort === undefined ? (
        name
      ) : (
        <button type="button" onClick={() => onSort(falls ? `-${name}` : name)}>
          {name}
        </button>
      )}
    </th>
  );
}

/** Briefly highlights cells whose text changed. One observer per table is cheaper than a hook per cell. */
function tintChanges(frame: HTMLElement): MutationObserver {
  const observer = new MutationObserver((changes) => {
    for (const { target, oldValue } of changes) {
      const isNews = oldValue !== target.nodeValue && oldValue !== UNKNOWN; // Preact rewrites unchanged numbers
      if (isNews && target.parentElement?.localName === 'td' && !calm.matches)
        target.parentElement.animate([{ backgroundColor: 'var(--tint)', offset: 0 }], 600);
    }
  });
  observer.observe(frame, { subtree: true, characterDataOldValue: true });
  return observer;
}

function Gap({ rows }: { rows: number }) {
  // biome-ignore lint/a11y/noAriaHiddenOnFocusable: an empty row takes no focus
  return rows > 0 ? <tr class="gap" aria-hidden="true" style={{ height: `${rows * ROW_HEIGHT}px` }} /> : null;
}

function inOrder<Row>(rows: readonly Row[], columns: readonly Column<Row>[], order: string): readonly Row[] {
  const sort = columns.find(({ name }) => name === order.replace(/^-/, ''))?.sort;
  if (sort === undefined) return rows;
  const sign = order.startsWith('-') ? -1 : 1;
  return rows.toSorted((one, other) => {
    const [a, b] = [sort(one), sort(other)];
    if (a == null || b == null) return Number(a == null) - Number(b == null);
    return a === b ? 0 : a < b ? -sign : sign;
  });
}
