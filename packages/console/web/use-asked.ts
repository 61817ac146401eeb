import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { ask, type HttpError, type Method, toHttpError } from './api.ts';
import { isHidden, lost, paused } from './live.ts';

export interface RequestContext<T> {
  /** The last that came, even if a later try has failed. */
  readonly value: T | undefined;
  readonly error: HttpError | undefined;
  readonly retry?: () => void;
}

interface Manner {
  /** Asks again so long after each answer, unless the page is paused or hidden. */
  readonly everyMs?: number | undefined;
  /** Waits so long for the question to change once more. */
  readonly delayMs?: number;
  /** The answer to the former question stands until the new one is there. */
  readonly keeps?: boolean;
}

/** How often figures are asked for. */
export const FIGURES_MS = 2000;
const TYPING_MS = 200;

/** Counts the reasons to ask again. */
export const changes = signal(0);

/** Lets every page ask again: something was changed, or the node is back. */
export function askAllAgain(): void {
  changes.value++;
}

let wasLost = false;
lost.subscribe((since) => {
  if (wasLost && since === undefined) setTimeout(askAllAgain);
  wasLost = since !== undefined;
});

/** The answer of a route. Without a path nothing is asked. */
export function useAsked<T>(path: string | undefined | false, everyMs?: number): RequestContext<T> {
  return useAnswer(path || undefined, (signal) => ask<T>('GET', path as string, undefined, signal), { everyMs });
}

/** What a change would do, asked while its form is typed. Without a body nothing is asked. */
export function useTried<T>(
  method: Method,
  path: string,
  body: object | undefined | false,
  again?: unknown,
): RequestContext<T> {
  const question = body ? JSON.stringify([path, body, again]) : undefined;
  return useAnswer(question, (signal) => ask<T>(method, path, body, signal), { delayMs: TYPING_MS });
}

/** Loads anew whenever `question` changes, and drops the answers to former ones. */
export function useAnswer<T>(
  question: string | undefined,
  load: (signal: AbortSignal) => Promise<T>,
  { everyMs, delayMs = 0, keeps = false }: Manner = {},
): RequestContext<T> {
  const [got, setGot] = useState<{ question?: string; value?: T | undefined; error?: HttpError }>({});
  const [tries, setTries] = useState(0);
  useEffect(() => {
    if (question === undefined) return;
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
      const stands = 'error' in outcome && outcome.error.mayPass;
      setGot((old) => ({ question, value: stands && old.question === question ? old.value : undefined, ...outcome }));
      wait(everyMs);
    };
    let timer = setTimeout(run, delayMs);
    return () => {
      ended.abort();
      clearTimeout(timer);
    };
  }, [question, everyMs, tries, changes.value]);
  const isCurrent = got.question === question;
  return {
    value: isCurrent || keeps ? got.value : undefined,
    error: isCurrent ? got.error : undefined,
    retry: () => setTries(tries + 1),
  };
}
