import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@moldau/client';
import { startChromium } from '../kit/browser/chromium.ts';
import { createManyTopics } from '../kit/browser/many-topics.ts';
import { visitConsole } from '../kit/browser/visit.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { spread } from '../kit/statistics.ts';

const VISITS = 7;
/** A new Chromium window loads internal pages, which keep two cores busy for half of this time. */
const WINDOW_MS = 1000;
const TYPED = 'topic-0777';

/** A script that measures from `start` to the end of the first frame in which the table has `rows` rows, or any. */
const drawn = (start: string, rows?: number) => `new Promise((resolve) => {
  const start = ${start};
  const look = () => document.querySelector('table[aria-label=Topics]${rows === undefined ? '' : `[aria-rowcount="${rows + 1}"]`}')
    ? setTimeout(() => resolve(performance.now() - start))
    : requestAnimationFrame(look);
  requestAnimationFrame(look);
})`;

/** A script that measures from each key press to the end of the frame after its input event. */
const TIME_LETTERS = `{
  globalThis.letters = [];
  let pressedAt;
  addEventListener('keydown', (event) => { pressedAt = event.timeStamp; });
  addEventListener('input', () => requestAnimationFrame(() => setTimeout(() => letters.push(performance.now() - pressedAt))));
}`;

/**
 * Measures how soon a browser renders many topics, and how soon it reacts to typing in the search box. Each visit
 * starts with an empty cache.
 */
export async function measurePage(topics: number): Promise<string> {
  const cluster = await ProcessCluster.up(['--nodes', '1']);
  const browser = await startChromium();
  try {
    await using client = await connect({ bootstrap: cluster.bootstrap });
    await createManyTopics(client, topics);
    const address = `http://${cluster.nodes[0]!.http}/`;
    const [cold, coldAll, first, all, letters] = [[], [], [], [], []] as [
      number[],
      number[],
      number[],
      number[],
      number[],
    ];
    for (let left = VISITS; left > 0; left--) {
      await using visit = await visitConsole(`${address}#/topics`);
      const { page } = visit;
      cold.push(await page.evaluate<number>(drawn('0')));
      coldAll.push(await page.evaluate<number>(drawn('0', topics)));
      await visit.open('#/moves');
      await page.reload();
      await page.getByText('No reassignment is running').waitFor();
      const click = `(location.hash = '#/topics', globalThis.clickedAt = performance.now())`;
      first.push(await page.evaluate<number>(drawn(click)));
      all.push(await page.evaluate<number>(drawn('clickedAt', topics)));
      await page.evaluate(TIME_LETTERS);
      await page.getByRole('searchbox').pressSequentially(TYPED, { delay: 120 });
      letters.push(...(await page.evaluate<number[]>('letters')));
    }
    const rested = await visitFromRest(`${address}#/topics`);
    const bare = await visitBare(`${address}livez`);
    const of = (times: number[]) => `${spread(times).median.toFixed(0)} ms (at most ${spread(times).max.toFixed(0)})`;
    return [
      `${topics} topics, medians of ${VISITS} visits`,
      `from a click on Topics: first rows ${of(first)}, all ${of(all)}`,
      `from the address, with nothing cached: first rows ${of(cold)}, all ${of(coldAll)}`,
      `  a page of one word, in the same way: ${of(bare)}`,
      `from the address, in a window that has been open for a second: first rows ${of(rested)}`,
      `a letter in find: ${of(letters)}`,
    ].join('\n');
  } finally {
    await browser.close();
    await cluster.close();
  }
}

/** Times the first rows in a window that has an empty cache and has shown only a blank page. */
async function visitFromRest(address: string): Promise<number[]> {
  const times: number[] = [];
  for (let left = VISITS; left > 0; left--) {
    await using visit = await visitConsole('about:blank');
    await sleep(WINDOW_MS);
    await visit.page.goto(address);
    times.push(await visit.page.evaluate<number>(drawn('0')));
  }
  return times;
}

/** Times how long a new window takes to show anything. */
async function visitBare(address: string): Promise<number[]> {
  const shown = 'new Promise((resolve) => requestAnimationFrame(() => setTimeout(() => resolve(performance.now()))))';
  const times: number[] = [];
  for (let left = VISITS; left > 0; left--) {
    await using visit = await visitConsole(address);
    times.push(await visit.page.evaluate<number>(shown));
  }
  return times;
}
