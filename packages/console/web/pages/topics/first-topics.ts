import type { TopicList } from '@moldau/operations/shapes';
import { signal } from '@preact/signals';
import { afterPaint } from '../../after-paint.ts';
import { ask } from '../../api.ts';
import { holdStream } from '../../live.ts';

/** More than a screen holds. early.ts asks for as many. */
const ROWS = 100;

/** The head of the list, which stands in until the stream has brought all of it: 10,000 topics are 2 MB. */
export const firstTopics = signal<TopicList>();

let isAsked = false;

/** Once. What goes wrong here, the stream tells. */
export function askFirstTopics(): void {
  if (isAsked) return;
  isAsked = true;
  const asked = ask<TopicList>('GET', `topics?limit=${ROWS}`).then(
    (list) => (firstTopics.value = list),
    () => (isAsked = false),
  );
  holdStream(asked.then(afterPaint));
}
