import type { TopicList } from '@moldau/operations/shapes';
import { signal } from '@preact/signals';
import { afterPaint } from '../../after-paint.ts';
import { callApi } from '../../api.ts';
import { holdStream } from '../../live.ts';

/** The number of topics to load first, which is more than fit on a screen. early.ts must request the same number. */
const ROWS = 100;

/** The first topics, shown until the stream delivers the whole list, which is 2 MB for 10,000 topics. */
export const firstTopics = signal<TopicList>();

let isRequested = false;

/** Loads the first topics once. Errors are ignored, because the stream reports them. */
export function loadFirstTopics(): void {
  if (isRequested) return;
  isRequested = true;
  const loading = callApi<TopicList>('GET', `topics?limit=${ROWS}`).then(
    (list) => (firstTopics.value = list),
    () => (isRequested = false),
  );
  holdStream(loading.then(afterPaint));
}
