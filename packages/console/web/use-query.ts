import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { callApi, type HttpError, type Method, toHttpError } from './api.ts';
import { isHidden, lost, paused } from './live.ts';

export interface QueryResult<T> {
  /** The latest value. It is kept if a later attempt fails with a retriable error. */
  readonly value: T | undefined;
  readonly error: HttpError | undefined;
  readonly retry?: () => void;
}

interface LoadOptions {
  /** Reloads this long after each response, unless the page is paused or hidden. */
  readonly everyMs?: number | undefined;
  /** Debounces changes of the key by this delay. */
  readonly delayMs?: number;
  /** Keeps the previous key's value until the new one arrives. */
  readonly keeps?: boolean;
}

/** The polling interval for stats. */
export const POLL_MS = 2000;
const TYPING_MS = 200;

/** Incremented to make all queries reload. */
export const changes = signal(0);

/** Reloads all queries, after a change or when the node is back. */
export function refreshAll(): void {
  changes.value++;
}

let wasLost = false;
lost.subscribe((since) => {
  if (wasLost && since === undefined) setTimeout(refreshAll);
  wasLost = since !== undefined;
});

/** Fetches a route with GET. Without a path, no request is sent. */
export function useApi<T>(path: string | undefined | false, everyMs?: number): QueryResult<T> {
  return useQuery(path || undefined, (signal) => callApi<T>('GET', path as string, undefined, signal), { everyMs });
}

/** Sends a dry run of a change while the user types. Without a body, no request is sent. */
export function useDryRun<T>(
  method: Method,
  path: string,
  body: object | undefined | false,
  again?: unknown,
): QueryResult<T> {
  const key = body ? JSON.stringify([path, body, again]) : undefined;
  return useQuery(key, (signal) => callApi<T>(method, path, body, signal), { delayMs: TYPING_MS });
}

/** Reloads whenever `key` changes, and discards the responses for previous keys. */
export function useQuery<T>(
  key: string | undefined,
  load: (signal: AbortSignal) => Promise<T>,
  { everyMs, delayMs = 0, keeps = false }: LoadOptions = {},
): QueryResult<T> {
  const [got, setGot] = useState<{ key?: string; value?: T | undefined; error?: HttpError }>({});
  const [tries, setTries] = useState(0);
  useEffect(() => {
    if (key === undefined) return;
    const ended = new AbortController();
    const again = () => (paused.peek() || isHidden.peek() ? wait(everyMs) : void run());
    const wait = (ms: number | undefined) => {
      if (ms !== undefined) timer = setTimeout(again, ms);
    };
    const run = async () => {
      const outcome = await load(ended.signal).then(
        (value) => ({ value }),
        (error) => ({ error: toHttpError(error) }),
      );
      if (ended.signal.aborted) return;
      const keepsValue = 'error' in outcome && outcome.error.mayPass;
      setGot((old) => ({ key, value: keepsValue && old.key === key ? old.value : undefined, ...outcome }));
      wait(everyMs);
    };
    let timer = setTimeout(run, delayMs);
    return () => {
      ended.abort();
      clearTimeout(timer);
    };
  }, [key, everyMs, tries, changes.value]);
  const isCurrent = got.key === key;
  return {
    value: isCurrent || keeps ? got.value : undefined,
    error: isCurrent ? got.error : undefined,
    retry: () => setTries(tries + 1),
  };
}
