// The one stream of a tab, with all views that somebody looks at; and whether the node still answers.

import type { LiveEvent } from '@moldau/operations/shapes';
import { signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { type HttpError, send, toHttpError } from './api.ts';
import { address } from './route.ts';
import { lookAtSession, session } from './session.ts';

type Listener = (event: LiveEvent) => void;

/** Before each new try; the last holds from then on. */
const PAUSES_MS = [250, 500, 1000, 2000];
/** A node that is frozen, or behind a cut line, closes nothing. So it is asked after such a silence. */
const SILENCE_MS = 3000;
const HOLD_MS_MAX = 1000;

/** The path of a stream of which an event went unheard. It is opened anew, even for the same views. */
const OUTDATED = '?';

/** What is live stands still, so that it can be read. */
export const paused = signal(false);

/** The time of the last news, while the node does not answer. */
export const lost = signal<number>();

/** Why a node that answers gives no stream. */
export const refusedStream = signal<HttpError>();

export const isHidden = signal(document.hidden);

const listeners = new Map<string, Set<Listener>>();
let stream: EventSource | undefined;
let streamPath = '';
let heardAt = Date.now();
let failures = 0;
let holds = 0;
let nextLook: ReturnType<typeof setTimeout> | undefined;
let nextOpening: ReturnType<typeof setTimeout> | undefined;

/** Hears every event of a view while the component is shown, also during a pause. */
export function useFrames<Row>(view: string | undefined, listener: (event: LiveEvent<Row>) => void): void {
  const newest = useRef(listener);
  newest.current = listener;
  useLayoutEffect(
    () => (view === undefined ? undefined : listen(view, (event) => newest.current(event as LiveEvent<Row>))),
    [view],
  );
}

/** Returns what ends it. */
export function listen(view: string, listener: Listener): () => void {
  listeners.set(view, (listeners.get(view) ?? new Set()).add(listener));
  openSoon();
  return () => {
    listeners.get(view)!.delete(listener);
    if (listeners.get(view)!.size === 0) listeners.delete(view);
    openSoon();
  };
}

/** No stream is opened until then, for its first rows would take the processor from what is more urgent. */
export function holdStream(until: Promise<unknown>): void {
  holds++;
  void Promise.race([until, new Promise((over) => setTimeout(over, HOLD_MS_MAX))]).then(() => {
    holds--;
    openSoon();
  });
}

/** Once for all that one change of the page brings. */
function openSoon(): void {
  clearTimeout(nextOpening);
  nextOpening = setTimeout(open);
}

/** A browser opens six connections to a host and no more, so a hidden tab gives its own back. */
function open(): void {
  const isWanted = session.peek() !== undefined && !isHidden.peek();
  const views = isWanted ? [...listeners.keys()].sort().join() : '';
  const path = views && address(['live'], { views });
  if (isWanted) lookIn(SILENCE_MS);
  else clearTimeout(nextLook);
  if (path === streamPath || (holds > 0 && path !== '')) return;
  close();
  if (path === '') return;
  streamPath = path;
  stream = new EventSource(`api/v1/${path}`);
  const isAlive = () => {
    failures = 0;
    refusedStream.value = undefined;
    hear();
    lookIn(SILENCE_MS);
  };
  stream.addEventListener('alive', isAlive);
  stream.onmessage = ({ data }) => {
    const event: LiveEvent = JSON.parse(data);
    isAlive();
    if (!listeners.has(event.view)) streamPath = OUTDATED;
    for (const listener of listeners.get(event.view) ?? []) listener(event);
  };
  stream.onerror = () => {
    if (stream?.readyState === EventSource.CLOSED) void askWhyRefused(path);
    close();
    lookAgain();
  };
}

function close(): void {
  stream?.close();
  stream = undefined;
  streamPath = '';
}

function hear(): void {
  heardAt = Date.now();
  lost.value = undefined;
}

function lookIn(ms: number): void {
  clearTimeout(nextLook);
  nextLook = setTimeout(async () => {
    if (await lookAtSession()) {
      hear();
      return open();
    }
    lost.value = heardAt;
    close();
    lookAgain();
  }, ms);
}

function lookAgain(): void {
  lookIn(PAUSES_MS[Math.min(failures++, PAUSES_MS.length - 1)]!);
}

/** An EventSource does not tell what it was answered. */
async function askWhyRefused(path: string): Promise<void> {
  try {
    await (await send('GET', path)).body?.cancel();
  } catch (error) {
    const refusal = toHttpError(error);
    if (!refusal.isUnsure) refusedStream.value = refusal;
  }
}

document.addEventListener('visibilitychange', () => {
  isHidden.value = document.hidden;
  open();
});
session.subscribe(openSoon);
