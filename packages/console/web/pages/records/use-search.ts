import type { Progress, RecordLine, Search, SearchEnd, SearchLine } from '@moldau/operations/shapes';
import { useEffect, useRef, useState } from 'preact/hooks';
import { HttpError, named, readLines, send, toHttpError } from '../../api.ts';
import { isHidden, lost } from '../../live.ts';
import { changes } from '../../use-query.ts';

/** A live tail keeps this many of the newest records. */
const LIVE_ROWS_MAX = 1000;

export interface Found {
  readonly records: readonly RecordLine[];
  /** The total across all continuations of the search. */
  readonly progress: Progress | undefined;
  readonly isRunning: boolean;
  readonly ended?: SearchEnd | 'stopped';
  readonly next?: string;
  readonly error?: HttpError;
}

const NOTHING: Found = { records: [], progress: undefined, isRunning: false };

const BROKE_OFF = new HttpError(503, {
  what: 'The search was interrupted',
  why: 'the response ended before its last line',
  do: 'search again',
});

/** Runs a search whenever it changes. A live tail stops while the tab is hidden or the node is down. */
export function useSearch(topic: string, search: Search) {
  const [found, setFound] = useState(NOTHING);
  const running = useRef<AbortController>(undefined);
  const start = (from: Found, query: Search) => {
    running.current?.abort();
    running.current = new AbortController();
    setFound((old) => ({ records: old.records, progress: from.progress, isRunning: true }));
    void run(topic, query, from, setFound, running.current.signal);
  };
  const rests = search.follow === true && (isHidden.value || lost.value !== undefined);
  useEffect(() => {
    if (!rests) start(NOTHING, search);
    return () => running.current?.abort();
  }, [JSON.stringify(search), rests, search.from === 'newest' && changes.value]);
  return {
    found,
    again: () => start(NOTHING, search),
    goOn: () => start(found, { ...search, from: found.next! }),
    stop: () => {
      running.current?.abort();
      setFound({ ...found, isRunning: false, ended: 'stopped' });
    },
  };
}

/** Passes on the lines of one search as they arrive. */
export async function searchLines(
  topic: string,
  search: Search,
  take: (lines: SearchLine[]) => void,
  signal: AbortSignal,
): Promise<void> {
  const response = await send('POST', `topics/${named(topic)}/search`, JSON.stringify(search), undefined, signal);
  await readLines(response, take, signal);
}

async function run(topic: string, search: Search, before: Found, show: (found: Found) => void, signal: AbortSignal) {
  let found: Found = { records: before.records, progress: before.progress, isRunning: true };
  const take = (lines: SearchLine[]) => {
    const fresh: RecordLine[] = [];
    for (const line of lines) {
      if ('progress' in line) found = { ...found, progress: added(before.progress, line.progress) };
      else if ('next' in line) found = { ...found, next: line.next, ended: line.ended };
      else if ('error' in line) found = { ...found, error: new HttpError(503, line.error) };
      else fresh.push(line);
    }
    if (fresh.length > 0) found = { ...found, records: joined(found.records, fresh, search) };
    if (!signal.aborted) show(found);
  };
  try {
    await searchLines(topic, search, take, signal);
    if (found.ended === undefined && found.error === undefined) throw BROKE_OFF;
  } catch (error) {
    found = { ...found, error: toHttpError(error) };
  }
  if (!signal.aborted) show({ ...found, isRunning: false });
}

function joined(old: readonly RecordLine[], fresh: RecordLine[], { follow }: Search): RecordLine[] {
  return follow ? [...fresh.reverse(), ...old].slice(0, LIVE_ROWS_MAX) : [...old, ...fresh];
}

function added(before: Progress | undefined, now: Progress): Progress {
  if (before === undefined) return now;
  const { read, matched, failed } = before;
  return {
    ...before,
    ...now,
    read: read + now.read,
    of: read + now.of,
    matched: matched + now.matched,
    failed: failed + now.failed,
  };
}
