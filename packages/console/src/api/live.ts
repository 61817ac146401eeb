import { runAfter } from '@moldau/core';
import type { LiveEvent } from '@moldau/operations';
import { type HttpError, invalidRequest, toHttpError } from '@moldau/operations';
import { acquireSlot } from '../concurrency-slots.ts';
import { slicerOf, whenAborted } from '../time-slicer.ts';
import type { View } from '../views/view.ts';
import { views } from '../views/views.ts';
import { jsonInSlices } from './long-json.ts';
import { readQuery, text } from './read-json.ts';
import type { RequestContext, Route } from './route.ts';
import { StreamedBody } from './streamed-body.ts';

const VIEWS_MAX = 16;
/** A client with this many unsent events is disconnected. When it reconnects, it gets the full state again. */
const WAITING_MAX = 200;
/** The keep-alive interval, which lets the client detect a dead node. */
const ALIVE_MS = 2000;

const headers = { 'content-type': 'text/event-stream', 'x-accel-buffering': 'no' };

export const liveRoute: Route = {
  method: 'GET',
  path: 'live',
  needs: 'own',
  handle: (context) => new StreamedBody(headers, stream(context)),
};

/** The view events that have not been sent to the client yet. */
class EventQueue {
  readonly events: (readonly [View, LiveEvent])[] = [];
  isOverrun = false;
  wake = () => {};

  add(view: View, event: LiveEvent): void {
    if (this.events.length < WAITING_MAX) this.events.push([view, event]);
    else this.isOverrun = true;
    this.wake();
  }
}

async function* stream(context: RequestContext): AsyncGenerator<string, void> {
  const { node, user, signal } = context;
  const queue = new EventQueue();
  const named = readViews(context);
  acquireSlot(node, 'streams', signal);
  const errors = named.flatMap((wanted) => follow(context, wanted, queue) ?? []);
  if (errors.length === named.length) throw errors[0];
  whenAborted(signal, () => queue.wake());
  yield ':\n\n';
  while (!signal.aborted && !queue.isOverrun) {
    // A view wakes all its streams at once, so yield to the event loop if the time slice is used up.
    if (slicerOf(node).isOver) await slicerOf(node).next();
    const [view, event] = queue.events.shift() ?? [];
    if (event === undefined) {
      if (await isSilent(context, queue)) yield 'event: alive\ndata: {}\n\n';
      continue;
    }
    if (view!.needs === 'describe' && event.error === undefined && !user.may('describe', 'cluster')) return;
    let held = 'data: ';
    for await (const piece of jsonInSlices(node, event)) {
      if (held !== 'data: ') yield held;
      held = held === 'data: ' ? held + piece : piece;
    }
    yield `${held}\n\n`;
  }
}

interface Subscription {
  readonly name: string;
  readonly view: View;
  readonly argument: string;
}

function readViews({ query }: RequestContext): Subscription[] {
  const names = [...new Set(readQuery(query, { views: text }, ['views']).views.split(','))];
  if (names.length > VIEWS_MAX)
    throw invalidRequest(`the request subscribes to ${names.length} views`, `request at most ${VIEWS_MAX}`);
  return names.map((name) => {
    const [word, ...rest] = name.split(':');
    const view = views.find((each) => each.name === word);
    if (view !== undefined) return { name, view, argument: rest.join(':') };
    throw invalidRequest(`there is no view '${word}'`, `the views are ${views.map((each) => each.name).join(', ')}`);
  });
}

/** Subscribes to one view. If that is rejected, the stream carries the error and the other views continue. */
function follow(
  context: RequestContext,
  { name, view, argument }: Subscription,
  queue: EventQueue,
): HttpError | undefined {
  try {
    if (view.needs === 'describe') context.user.authorize('describe', 'cluster');
    view.follow(context, argument, (news) => queue.add(view, { view: name, ...news }));
    return undefined;
  } catch (error) {
    const httpError = toHttpError(error);
    if (httpError === undefined) throw error;
    queue.add(view, { view: name, set: [], gone: [], first: true, error: httpError.failure });
    return httpError;
  }
}

function isSilent({ node: { clock, timers } }: RequestContext, queue: EventQueue): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = runAfter({ clock, timers }, ALIVE_MS, () => resolve(true));
    queue.wake = () => {
      timer.cancel();
      resolve(false);
    };
  });
}
