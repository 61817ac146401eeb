import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { isWhole, type Visit, visitConsole } from '../kit/browser/visit.ts';
import { button, dialog, field, link, rows, shows } from './parts.ts';
import { openShop, type Shop } from './shop.ts';
import { show, views } from './views.ts';

const FIRST_PAGE_BYTES_MAX = 60_000;

/** The short suite checks each view once, alternating between the first two appearances. */
const looks = [
  { theme: 'light', width: 1280 },
  { theme: 'dark', width: 360 },
  { theme: 'dark', width: 1280 },
  { theme: 'light', width: 360 },
] as const;

let shop: Shop;
beforeAll(async () => {
  shop = await openShop();
});
afterAll(() => shop?.[Symbol.asyncDispose]());

describe.each(looks.slice(0, isWhole ? 4 : 2))('$theme, $width px', (look) => {
  let visit: Visit;
  beforeAll(async () => {
    visit = await visitConsole(shop.address, look);
  });
  afterAll(() => visit?.[Symbol.asyncDispose]());

  const seen = views.filter((_, index) => isWhole || index % 2 === looks.indexOf(look));
  test.each(seen)('$name: axe-core finds nothing, nothing sticks out, and numbers have one font', async (view) => {
    await show(visit, view);
    expect(await visit.axe()).toEqual([]);
    const sticksOut = `[document.documentElement, ...document.querySelectorAll('dialog')].some((each) => each.scrollWidth > each.clientWidth)`;
    expect(await visit.page.evaluate(sticksOut)).toBe(false);
    const fonts = `new Set([...document.querySelectorAll('body, td.number')].map((each) => getComputedStyle(each).fontFamily)).size`;
    expect(await visit.page.evaluate(fonts)).toBe(1);
    expect(visit.complaints).toEqual([]);
  });
});

test('the first page is at most 60 KB, all its files together', async () => {
  await using visit = await visitConsole(shop.address);
  await shows(visit.page, 'Recent events');
  const files = await visit.page.evaluate<[name: string, bytes: number][]>(
    `performance.getEntries().filter(({ name, encodedBodySize }) => encodedBodySize && !name.includes('/api/')).map((each) => [each.name, each.encodedBodySize])`,
  );
  const bytes = files.reduce((sum, [, bytes]) => sum + bytes, 0);
  process.stdout.write(`first page: ${bytes} bytes in ${files.length} files\n`);
  expect(files.map(([name]) => name)).toEqual(
    expect.arrayContaining([expect.stringMatching(/main-.*js$/), expect.stringMatching(/css$/)]),
  );
  expect(bytes).toBeLessThanOrEqual(FIRST_PAGE_BYTES_MAX);
});

test('every color has the contrast that WCAG requires, on every background', () => {
  const css = readFileSync(new URL('../../packages/console/web/style.css', import.meta.url), 'utf8');
  const themes = [...css.matchAll(/^:root[^{]*\{([^}]*--bg:[^}]*)\}/gm)].map(([, block]) =>
    Object.fromEntries([...block!.matchAll(/--([\w-]+): #(\w{6});/g)].map(([, name, hex]) => [name!, luminance(hex!)])),
  );
  expect(themes).toHaveLength(2);
  for (const { bg, raised, tint, line: _line, ...colors } of themes) {
    expect(Object.keys(colors)).toHaveLength(13);
    for (const [name, color] of Object.entries(colors))
      for (const ground of name.startsWith('epoch') ? [bg!, raised!] : [bg!, raised!, tint!]) {
        const contrast = (Math.max(color, ground) + 0.05) / (Math.min(color, ground) + 0.05);
        expect(contrast, name).toBeGreaterThanOrEqual(name === 'frame' ? 3 : 4.5);
      }
  }
});

test('keys find, move, open and go back; a reload shows the same view and theme', async () => {
  await using visit = await visitConsole(`${shop.address}#/topics?sort=-partitions`);
  const { page } = visit;
  await rows(page, 'Topics').first().waitFor();
  await page.keyboard.type('jjk');
  await page.keyboard.press('Enter');
  await link(page, 'Records').waitFor();
  expect(page.url()).toMatch(/#\/topics\/payments$/);
  await page.keyboard.press('r');
  await shows(page, 'No records yet');
  await field(page, 'where').pressSequentially('gtp/');
  expect(page.url()).toMatch(/records$/);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await page.waitForURL(/payments$/);
  await page.keyboard.press('/');
  await field(dialog(page), /^name/).fill('bill');
  await shows(dialog(page), 'billing');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: 'billing' }).waitFor();
  await page.keyboard.type('gt');
  await page.getByRole('searchbox').fill('ord');
  await page.waitForURL(/find=ord$/);
  await button(page, 'Dark').click();
  await page.reload();
  await button(page, 'Light').waitFor();
  await expect.poll(() => rows(page, 'Topics').getByRole('link').allInnerTexts()).toEqual(['orders', 'orders.dead']);
  expect(visit.complaints).toEqual([]);
});

function luminance(hex: string): number {
  const [red, green, blue] = [...Buffer.from(hex, 'hex')]
    .map((byte) => byte / 255)
    .map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!;
}
