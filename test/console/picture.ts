// `npm run console:picture` regenerates docs/operations/console.png. With `--all FOLDER` it instead takes a screenshot
// of every view, in both themes and at 360 px.
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { startChromium } from '../kit/browser/chromium.ts';
import { type VisitOptions, visitConsole } from '../kit/browser/visit.ts';
import { commandLine } from '../kit/command-line.ts';
import { openShop, type Shop } from './shop.ts';
import { show, views } from './views.ts';

/** The number of samples that the sparkline needs. */
const READINGS = 8;

const looks: Readonly<Record<string, VisitOptions>> = {
  light: {},
  dark: { theme: 'dark' },
  narrow: { width: 360, height: 720 },
};

const { all, only } = commandLine('console:picture', {
  all: { type: 'string', describe: 'a folder for pictures of all views' },
  only: { type: 'string', default: '', describe: 'of those only the ones that match this pattern, as `dark-group`' },
} as const);

const browser = await startChromium();
try {
  await using shop = await openShop();
  await (all === undefined ? pictureForReadme(shop) : pictureAll(shop, all));
} finally {
  await browser.close();
}

async function pictureForReadme({ address, client }: Shop): Promise<void> {
  await using visit = await visitConsole(address, { width: 1300, height: 600 });
  const reading = client.consumer({ group: 'shipping', topics: ['orders'], from: 'beginning' });
  const curve = visit.page.locator('.sparkline polyline').first();
  for (let turn = 0; ((await curve.getAttribute('points')) ?? '').split(' ').length < READINGS; turn++) {
    await trade(client, turn);
    await reading.poll();
  }
  await visit.page.screenshot({
    path: join(import.meta.dirname, '../../docs/operations/console.png'),
    animations: 'disabled',
  });
}

/** Orders come in waves. */
async function trade(client: Cluster, turn: number): Promise<void> {
  const producer = client.producer();
  const length = Math.round(120 + 60 * Math.sin(turn / 5));
  await producer.sendMany(
    Array.from({ length }, (_, index) => ({ topic: 'orders', key: `user-${index}`, value: 'tea '.repeat(250) })),
  );
  await producer.close();
  await new Promise((resolve) => setTimeout(resolve, 200));
}

async function pictureAll({ address }: Shop, folder: string): Promise<void> {
  for (const [look, options] of Object.entries(looks)) {
    await using visit = await visitConsole(address, options);
    for (const view of views.filter(({ name }) => new RegExp(only).test(`${look}-${name}`))) {
      await show(visit, view).catch((error: Error) => process.stderr.write(`${view.name}: ${error.message}\n`));
      await visit.page.screenshot({ path: join(folder, `${look}-${view.name}.png`), animations: 'disabled' });
    }
    process.stderr.write(visit.complaints.map((complaint) => `${complaint}\n`).join(''));
  }
}
