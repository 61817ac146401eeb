// Tests the Glass under `moldau up`, with three node processes, the console port and a browser.
import { type ChildProcess, execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { WAIT } from '@moldau/test-kit';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { isWhole, type Visit, visitConsole } from '../kit/browser/visit.ts';
import { moldau, start } from '../kit/programs/moldau.ts';

const directory = mkdtempSync(join(tmpdir(), 'moldau-glass-'));
let up: ChildProcess;
let ready: { readonly console: string; readonly nodes: readonly { readonly http: string }[] };
let visit: Visit;

const row = (id: number) => visit.page.getByRole('group', { name: `node ${id}` });
const button = (name: string) => visit.page.getByRole('button', { name, exact: true });
const fact = (name: string) => visit.page.locator('dt', { hasText: new RegExp(`^${name}`) }).locator('+ dd');
const numberOf = async (name: string) => Number((await fact(name).textContent())!.replace(/\D/g, '') || Number.NaN);
const entry = (words: RegExp) => visit.page.getByRole('list', { name: 'Events' }).getByText(words).first();
const until = (condition: () => Promise<boolean>) => vi.waitUntil(condition, WAIT);

async function call(path: string, body?: object, headers: Record<string, string> = {}, base = ready.console) {
  const options = {
    method: body ? 'POST' : 'GET',
    headers: { ...(body && { 'content-type': 'application/json' }), ...headers },
  };
  const [response] = await once(
    request(`${base}api/v1/${path}`, options).end(body && JSON.stringify(body)),
    'response',
  );
  return { status: response.statusCode, ...JSON.parse(await text(response)) };
}

async function goesOn(): Promise<void> {
  const [acknowledged, watermark] = [await numberOf('acknowledged'), await highestWatermark()];
  await until(
    async () => (await numberOf('acknowledged')) > acknowledged + 2 && (await highestWatermark()) > watermark + 2,
  );
}

async function highestWatermark(): Promise<number> {
  const texts = await visit.page.locator('.glass-row .glass-watermark').allTextContents();
  return Math.max(...texts.map((each) => Number(each.replace(',', ''))));
}

const allInSync = () => fact('in sync').getByText('1 2 3').waitFor();

beforeAll(async () => {
  up = start(['up', '--dir', directory, '--port', '0', '--json']);
  ready = JSON.parse((await once(createInterface({ input: up.stdout! }), 'line'))[0]);
  up.stderr!.resume();
  visit = await visitConsole(ready.console);
});

afterAll(async () => {
  await visit?.[Symbol.asyncDispose]();
  up.kill();
  await once(up, 'exit');
  rmSync(directory, { recursive: true });
});

test('only the port of moldau up has faults, and it checks requests like a node', async () => {
  const kill = { fault: 'kill', node: 1 };
  const ofNode = `http://${ready.nodes[0]!.http}/`;
  expect(await call('session')).toMatchObject({ faults: true });
  expect(await call('session', undefined, {}, ofNode)).toMatchObject({ faults: false });
  expect(await call('faults', kill, {}, ofNode)).toMatchObject({ status: 404 });
  for (const [status, headers] of [
    [421, { host: 'other.example' }],
    [403, { origin: 'http://other.example' }],
    [403, { 'sec-fetch-site': 'same-site' }],
    [403, { 'content-type': 'text/plain' }],
    [401, { 'x-forwarded-for': '192.0.2.1' }],
  ] as const) {
    expect(await call('faults', kill, headers)).toMatchObject({ status });
    expect(await call('topics', { name: 'never' }, headers)).toMatchObject({ status });
  }
  expect(await call('faults', { fault: 'kill', node: 9 })).toMatchObject({ status: 404 });
  expect(await call('faults', { fault: 'start', node: 1 })).toMatchObject({ status: 409 });
  expect(await call('faults', { fault: 'check' })).toMatchObject({ status: 409 });
  expect(await call('faults')).toMatchObject({ nodes: new Array(3).fill({ process: 'running' }), marks: [] });
});

test('what happens when a leader dies: two clicks', async () => {
  await call('faults', { fault: 'write' });
  await visit.click(visit.page.getByRole('link', { name: 'Glass (replication)' }));
  await allInSync();
  const leader = await numberOf('leader');
  await visit.click(button(`Kill node ${leader}`));
  await row(leader).getByText('gone').waitFor();
  await entry(new RegExp(`^broker ${leader} fenced`)).waitFor();
  await entry(new RegExp(`^leader ${leader} → \\d, epoch 1`)).waitFor();
  await goesOn();
  expect(visit.clicks).toBe(2);
  expect(await visit.axe()).toEqual([]);
  const { events } = await call('events?limit=5');
  expect(events).toContainEqual(expect.objectContaining({ kind: 'leader', topic: 'glass', partition: 0 }));
  await button(`Start node ${leader}`).click();
  await allInSync();
});

test('the same by keyboard, for the node that serves the page; then freeze and step', async () => {
  const { keyboard } = visit.page;
  const { node } = await call('session');
  await visit.open('#/');
  await visit.page.getByRole('heading', { name: /^Glass/ }).waitFor({ state: 'detached' });
  await keyboard.type('gl');
  // The page lists a node as gone only if it has heard from that node before.
  await row(node)
    .getByText(/follower|♛ leader/)
    .waitFor();
  await visit.reach(button(`Kill node ${node}`));
  await keyboard.press('Enter');
  await row(node).getByText('gone').waitFor();
  await goesOn();
  await keyboard.press('Enter'); // it has become Start
  await row(node).getByText('follower').waitFor();
  await allInSync();

  await keyboard.press('p');
  await button('Go live').waitFor();
  const time = visit.page.getByRole('slider', { name: 'Time' });
  const frozenAt = await time.inputValue();
  await keyboard.press('ArrowLeft');
  await until(async () => Number(await time.inputValue()) < Number(frozenAt));
  await keyboard.press('ArrowRight');
  await until(async () => (await time.inputValue()) === frozenAt);
  // The list has only the last events before the time shown, so it takes two steps to reach the kill.
  for (const words of [/ started$/, / gone$/]) {
    const before = Number(await time.inputValue());
    await entry(words).locator('..').getByRole('button').click();
    await until(async () => Number(await time.inputValue()) < before);
  }
  await row(node).getByText('gone').waitFor();
  await keyboard.press('p');
  await goesOn();
});

test('a leader that is cut off appends records that are never committed, and truncates them after healing', async () => {
  const leader = await numberOf('leader');
  await button(`Cut off node ${leader}`).click();
  await row(leader).getByText('believes it leads').waitFor();
  await goesOn();
  await button(`Heal node ${leader}`).click();
  await entry(new RegExp(`^node ${leader} truncates offset`)).waitFor();
  await allInSync();
});

test('a follower that cannot call the others falls out of sync', async () => {
  const follower = ((await numberOf('leader')) % 3) + 1;
  await visit.page.getByLabel('Cut off', { exact: false }).and(visit.page.locator('select')).selectOption('out');
  await button(`Cut off node ${follower}`).click();
  await row(follower).getByText('out of sync, cannot call').waitFor();
  expect((await call('faults')).cuts.map(({ from }: { from: number }) => from)).toEqual([follower, follower]);
  await button(`Heal node ${follower}`).click();
  await allInSync();
});

test('the page keeps working while its node is paused, and can restart a cluster whose nodes are all dead', async () => {
  const { node } = await call('session');
  await button(`Pause 15 s node ${node}`).click();
  await row(node).getByText('silent').waitFor();
  for (const id of [1, 2, 3]) await button(`Kill node ${id}`).click();
  for (const id of [1, 2, 3]) await row(id).getByText('gone').waitFor();
  for (const id of [1, 2, 3]) await button(`Start node ${id}`).click();
  await goesOn();
});

test('Check finds all that was acknowledged', async () => {
  await button('Check').click();
  const checked = await fact('check')
    .getByText(/acknowledged/)
    .textContent();
  expect(checked).toMatch(/^([1-9][\d,]+) acknowledged, \1 found$/);
  await button('Stop writing').click();
  await button('Write').waitFor();
  expect(visit.complaints).toEqual([]);
});

test('plays a recording that is chosen by keyboard or dropped, and rejects other files', async () => {
  const file = join(directory, 'seed.json');
  const words = ['packages/simulator/src/main.ts', '--seed', '1', '--until', '12000', '--record', file];
  await expect(promisify(execFile)(process.execPath, words)).rejects.toMatchObject({ code: 4 }); // stopped by --until
  await using dark = await visitConsole(`${ready.console}#/glass`, { theme: 'dark' });
  const { page } = dark;
  page.on('filechooser', () => {}); // registering takes a moment, so do it before pressing a key
  const choose = async (path: string) => {
    await dark.reach(page.getByLabel(/Play a simulator recording/));
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.keyboard.press('Space')]);
    await chooser.setFiles(path);
  };
  await page.getByRole('button', { name: 'Kill node 1' }).waitFor();
  await choose(join(directory, 'cluster.json'));
  await page.getByText('The file cluster.json is not a recording. It is a different kind of JSON file.').waitFor();
  expect(await dark.axe()).toEqual([]);

  await choose(file);
  await page.getByRole('heading', { name: 'Recording: seed 1' }).waitFor();
  await page
    .getByText(/leads the quorum/)
    .first()
    .waitFor();
  await page.getByRole('slider', { name: 'Time' }).press('End');
  await page.getByText(/^the run ends unknown/).waitFor();
  await page.getByRole('table', { name: 'Replicas' }).waitFor();
  expect(await page.getByRole('button', { name: /^Kill/ }).count()).toBe(0);
  expect(await dark.axe()).toEqual([]);

  const hostile = '"><img src=x onerror=alert(1)>';
  const recording = JSON.parse(readFileSync(file, 'utf8'));
  const reel = { ...recording.reels[0], topic: hostile, marks: [{ time: 0, source: 'fault', text: hostile }] };
  const dropped = JSON.stringify({ ...recording, title: hostile, reels: [{ ...reel, frames: reel.frames.slice(-2) }] });
  const dataTransfer = await page.evaluateHandle(`{
    const dropped = new DataTransfer();
    dropped.items.add(new File([${JSON.stringify(dropped)}], 'seed.json'));
    dropped;
  }`);
  await page.dispatchEvent('main', 'drop', { dataTransfer });
  await page.getByRole('heading', { name: `Recording: ${hostile}` }).waitFor();
  expect(await page.locator('main img').count()).toBe(0);
  expect(dark.complaints).toEqual([]);
});

test.runIf(isWhole)(
  'after moldau secure a fault needs authentication and Alter, and the session outlives its node',
  async () => {
    const done = async (line: string, input = '') =>
      expect(await moldau([...line.split(' '), '--dir', directory], input)).toMatchObject({ code: 0 });
    await done('secure');
    await done('users add alice', 'alice-secret\n');
    await done('acls add --allow User:alice --operation describe --cluster');
    const alice = { authorization: `Basic ${btoa('alice:alice-secret')}` };
    const kill = { fault: 'kill', node: 1 };
    expect(await call('faults', kill)).toMatchObject({ status: 401 });
    expect(await call('topics')).toMatchObject({ status: 401 });
    expect(await call('session', undefined, alice)).toMatchObject({ principal: 'User:alice', faults: false });
    expect(await call('faults', kill, alice)).toMatchObject({ status: 403 });

    const { page } = visit;
    const password = readFileSync(join(directory, 'security/admin.password'), 'utf8').trim();
    await page.getByLabel('name').fill('admin');
    await page.getByLabel('password', { exact: true }).fill(password);
    await page.keyboard.press('Enter');
    await button('Write').click();
    await allInSync();
    await goesOn();
    const { node } = await page.evaluate<{ node: number }>(
      `fetch('api/v1/session').then((response) => response.json())`,
    );
    await button(`Kill node ${node}`).click();
    await entry(new RegExp(`^node ${node} killed`)).waitFor();
    await goesOn();
    await button('Check').click();
    await fact('check')
      .getByText(/^([1-9][\d,]+) acknowledged, \1 found$/)
      .waitFor();

    const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
    expect(await call('faults', undefined, { cookie })).toMatchObject({ status: 200 });
    await page.evaluate(`fetch('api/v1/session', { method: 'DELETE' })`);
    expect(await call('faults', { fault: 'heal' }, { cookie })).toMatchObject({ status: 401 });
  },
);
