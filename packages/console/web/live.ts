// Keeps one event stream per tab for all subscribed views, and detects when the node stops responding.

import type { LiveEvent } from '@moldau/operations/shapes';
import { signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { type HttpError, send, toHttpError } from './api.ts';
import { address } from './route.ts';
import { refreshSession, session } from './session.ts';

type Listener = (event: LiveEvent) => void;

/** The backoff before each retry. The last value repeats. */
const PAUSES_MS = [250, 500, 1000, 2000];
/** A frozen or partitioned node does not close its connections, so the page probes it after this much silence. */
const SILENCE_MS = 3000;
const HOLD_MS_MAX = 1000;

/**
 * Stored in `streamPath` after an event was dropped for lack of a listener. It equals no real path, so the next `open`
 * restarts the stream, which then resends all rows.
 */
const OUTDATED = '?';

/** Whether live updates are paused, so that the user can read them. */
export const paused = signal(false);

/** While the node does not respond, the time of its last message. */
export const lost = signal<number>();

/** Why the node rejected the stream. */
export const streamError = signal<HttpError>();

export const isHidden = signal(document.hidden);

const listeners = new Map<string, Set<Listener>>();
let stream: EventSource | undefined;
let streamPath = '';
let lastMessageAt = Date.now();
let failures = 0;
let holds = 0;
let nextProbe: ReturnType<typeof setTimeout> | undefined;
let nextOpening: ReturnType<typeof setTimeout> | undefined;

/** Receives every event of a view while the component is mounted, even when updates are paused. */
export function useFrames<Row>(view: string | undefined, listener: (event: LiveEvent<Row>) => void): void {
  const newest = useRef(listener);
  newest.current = listener;
  useLayoutEffect(
    () => (view === undefined ? undefined : listen(view, (event) => newest.current(event as LiveEvent<Row>))),
    [view],
  );
}

/** Returns a function that unsubscribes. */
export function listen(view: string, listener: Listener): () => void {
  listeners.set(view, (listeners.get(view) ?? new Set()).add(listener));
  openSoon();
  return () => {
    listeners.get(view)!.delete(listener);
    if (listeners.get(view)!.size === 0) listeners.delete(view);
    openSoon();
  };
}

/** Delays opening the stream, because its first rows would take CPU time from more urgent work. */
export function holdStream(until: Promise<unknown>): void {
  holds++;
  void Promise.race([until, new Promise((over) => setTimeout(over, HOLD_MS_MAX))]).then(() => {
    holds--;
    openSoon();
  });
}

/** Coalesces all subscription changes of one navigation. */
function openSoon(): void {
  clearTimeout(nextOpening);
  nextOpening = setTimeout(open);
}

/** A browser opens at most six connections per host, so a hidden tab closes its stream. */
function open(): void {
  const isWanted = session.peek() !== undefined && !isHidden.peek();
  const views = isWanted ? [...listeners.keys()].sort().join() : '';
  const path = views && address(['live'], { views });
  if (isWanted) probeIn(SILENCE_MS);
  else clearTimeout(nextProbe);
  if (path === streamPath || (holds > 0 && path !== '')) return;
  close();
  if (path === '') return;
  streamPath = path;
  stream = new EventSource(`api/v1/${path}`);
  const isAlive = () => {
    failures = 0;
    streamError.value = undefined;
    markAlive();
    probeIn(SILENCE_MS);
  };
  stream.addEventListener('alive', isAlive);
  stream.onmessage = ({ data }) => {
    const event: LiveEvent = JSON.parse(data);
    isAlive();
    if (!listeners.has(event.view)) streamPath = OUTDATED;
    for (const listener of listeners.get(event.view) ?? []) listener(event);
  };
  stream.onerror = () => {
    if (stream?.readyState === EventSource.CLOSED) void fetchStreamError(path);
    close();
    probeAgain();
  };
}

function close(): void {
  stream?.close();
  stream = undefined;
  streamPath = '';
}

function markAlive(): void {
  lastMessageAt = Date.now();
  lost.value = undefined;
}

function probeIn(ms: number): void {
  clearTimeout(nextProbe);
  nextProbe = setTimeout(async () => {
    if (await refreshSession()) {
      markAlive();
      return open();
    }
    lost.value = lastMessageAt;
    close();
    probeAgain();
  }, ms);
}

function probeAgain(): void {
  probeIn(PAUSES_MS[Math.min(failures++, PAUSES_MS.length - 1)]!);
}

/** Repeats the request with `fetch`, because an EventSource does not expose an error response. */
async function fetchStreamError(path: string): Promise<void> {
  try {
    await (await send('GET', path)).body?.cancel();
  } catch (error) {
    const httpError = toHttpError(error);
    if (!httpError.isUnsure) streamError.value = httpError;
  }
}

document.addEventListener('visibilitychange', () => {
  isHidden.value = document.hidden;
  open();
});
session.subscribe(openSoon);
