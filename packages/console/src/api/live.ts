import type { Instant } from '@moldau/core';
import type { LiveEvent } from '@moldau/operations';
import { type HttpError, invalidRequest, toHttpError } from '@moldau/operations';
import { takeSeat } from '../seats.ts';
import { turnsOf, whenAborted } from '../turns.ts';
import type { View } from '../views/view.ts';
import { views } from '../views/views.ts';
import { jsonInSlices } from './long-json.ts';
import { Pieces } from './pieces.ts';
import { readQuery, text } from './read-json.ts';
import type { Asked, Route } from './route.ts';

const VIEWS_MAX = 16;
/** A visitor that does not read so many loses its stream. The next one begins with all rows. */
const WAITING_MAX = 200;
/** So that silence means that the node is gone. */
const ALIVE_MS = 2000;

const headers = { 'content-type': 'text/event-stream', 'x-accel-buffering': 'no' };

export const liveRoute: Route = {
  method: 'GET',
  path: 'live',
  needs: 'own',
  answer: (asked) => new Pieces(headers, stream(asked)),
};

/** What the views have told, and the visitor has not read. */
class Waiting {
  readonly events: (readonly [View, LiveEvent])[] = [];
  isOverrun = false;
  wake = () => {};

  add(view: View, event: LiveEvent): void {
    if (this.events.length < WAITING_MAX) this.events.push([view, event]);
    else this.isOverrun = true;
    this.wake();
  }
}

async function* stream(asked: Asked): AsyncGenerator<string, void> {
  const { node, visitor, signal } = asked;
  const waiting = new Waiting();
  const named = readViews(asked);
  takeSeat(node, 'streams', signal);
  const refusals = named.flatMap((wanted) => follow(asked, wanted, waiting) ?? []);
  if (refusals.length === named.length) throw refusals[0];
  whenAborted(signal, () => waiting.wake());
  yield ':\n\n';
  while (!signal.aborted && !waiting.isOverrun) {
    // A view wakes all its streams at once.
    if (turnsOf(node).isOver) await turnsOf(node).next();
    const [view, event] = waiting.events.shift() ?? [];
    if (event === undefined) {
      if (await isSilent(asked, waiting)) yield 'event: alive\ndata: {}\n\n';
      continue;
    }
    if (view!.needs === 'describe' && event.error === undefined && !visitor.may('describe', 'cluster')) return;
    let held = 'data: ';
    for await (const piece of jsonInSlices(node, event)) {
      if (held !== 'data: ') yield held;
      held = held === 'data: ' ? held + piece : piece;
    }
    yield `${held}\n\n`;
  }
}

interface Wanted {
  readonly name: string;
  readonly view: View;
  readonly argument: string;
}

function readViews({ query }: Asked): Wanted[] {
  const names = [...new Set(readQuery(query, { views: text }, ['views']).views.split(','))];
  if (names.length > VIEWS_MAX) throw invalidRequest(`${names.length} views`, `ask for ${VIEWS_MAX} at most`);
  return names.map((name) => {
    const [word, ...rest] = name.split(':');
    const view = views.find((each) => each.name === word);
    if (view !== undefined) return { name, view, argument: rest.join(':') };
    throw invalidRequest(`there is no view '${word}'`, `there are ${views.map((each) => each.name).join(', ')}`);
  });
}

/** A view that is refused says so in the stream, and the others go on. */
function follow(asked: Asked, { name, view, argument }: Wanted, waiting: Waiting): HttpError | undefined {
  try {
    if (view.needs === 'describe') asked.visitor.demand('describe', 'cluster');
    view.follow(asked, argument, (news) => waiting.add(view, { view: name, ...news }));
    return undefined;
  } catch (error) {
    const refusal = toHttpError(error);
    if (refusal === undefined) throw error;
    waiting.add(view, { view: name, set: [], gone: [], first: true, error: refusal.failure });
    return refusal;
  }
}

function isSilent({ node: { clock, timers } }: Asked, waiting: Waiting): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = timers.at((clock.now() + ALIVE_MS) as Instant, () => resolve(true));
    waiting.wake = () => {
      timer.cancel();
      resolve(false);
    };
  });
}
