// Runs every dialog that changes something twice: with its button, and with the command that it shows. Only in the full
// suite.
import { execFile } from 'node:child_process';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { isWhole, type Visit, visitConsole } from '../kit/browser/visit.ts';
import { button, choice, dialog, field, link, ready, rows, shows, typeInDialog } from './parts.ts';
import { openShop, type Shop } from './shop.ts';

const PATH = [join(import.meta.dirname, '../../node_modules/.bin'), process.env.PATH].join(delimiter);

describe.runIf(isWhole)('a change', () => {
  let shop: Shop;
  let visit: Visit;
  let page: Page;

  beforeAll(async () => {
    shop = await openShop();
    visit = await visitConsole(shop.address);
    page = visit.page;
  });

  afterEach(async () => {
    expect(visit.complaints).toEqual([]);
    await visit.open('#/nowhere');
  });

  afterAll(async () => {
    await visit?.[Symbol.asyncDispose]();
    await shop?.[Symbol.asyncDispose]();
  });

  async function begin(fragment: string, opener: string | RegExp, typed = ''): Promise<void> {
    await visit.open(fragment);
    await button(page, opener).first().click();
    await typeInDialog(page, typed);
  }

  async function setting(type: 'topic' | 'broker', name: string, key: string): Promise<string | undefined> {
    const [described] = await shop.client.admin.describeConfigs([{ type, name }]);
    return described?.entries.find((entry) => entry.name === key)?.value;
  }

  const topicNames = async () => (await shop.client.admin.metadata()).topics.map(({ name }) => name);

  describe.each(['button', 'command'])('by its %s', (way) => {
    async function finish(action: string): Promise<void> {
      const count = await page.getByRole('dialog').count();
      await ready(dialog(page), action).waitFor();
      if (way === 'button') await ready(dialog(page), action).click();
      else {
        const command = await dialog(page).locator('.command code', { hasText: '--bootstrap' }).textContent();
        await using folder = await mkdtempDisposable(join(tmpdir(), 'moldau-command-'));
        await promisify(execFile)('bash', ['-c', command!], { cwd: folder.path, env: { ...process.env, PATH } });
        await visit.open('#/nowhere');
      }
      await expect.poll(() => page.getByRole('dialog').count()).toBeLessThan(count);
    }

    test('of a topic: create, add partitions, configure, produce, delete', async () => {
      await begin('#/topics', 'New topic', `${way}\t2`);
      await finish('Create');
      await begin(`#/topics/${way}`, 'Add partitions');
      await finish('Add');
      expect((await shop.client.admin.metadata({ topics: [way] })).topics[0]?.partitions).toHaveLength(3);
      await visit.open(`#/topics/${way}/settings?open=retention.bytes`);
      await field(page, /^value/).fill('9223372036854775807');
      await finish('Save');
      expect(await setting('topic', way, 'retention.bytes')).toBe('9223372036854775807');
      await begin(`#/topics/${way}`, 'Produce', `it's $HOME\tk\t1\ta=b`);
      await finish('Send');
      const written = await shop.cluster.records(way);
      expect(written.map(({ partition, key, value, headers }) => `${partition} ${key} ${value} ${headers}`)).toEqual([
        `1 k it's $HOME a,b`,
      ]);
      await begin(`#/topics/${way}`, 'Delete', way);
      await finish('Delete');
      await expect.poll(topicNames).not.toContain(way);
    });

    test("of a group: copy another group's offsets, shift them, delete", async () => {
      const { admin } = shop.client;
      const offsets = async () => (await admin.groupOffsets(way)).map(({ offset }) => offset);
      await admin.alterGroupOffsets(
        way,
        [0, 1, 2].map((partition) => ({ topic: 'web', partition, offset: 0 })),
      );
      for (const [to, label, text, then] of [
        ['group', 'group', 'billing', [400, 398, 100]],
        ['shift', /^records/, '-50', [350, 348, 50]],
      ] as const) {
        await begin(`#/groups/${way}`, 'Reset offsets');
        await choice(page, 'to').selectOption(to);
        await field(page, label).fill(text);
        await finish('Apply');
        expect(await offsets()).toEqual(then);
      }
      await begin(`#/groups/${way}`, 'Delete', way);
      await finish('Delete');
      expect(await offsets()).toEqual([]);
    });

    test('of ACLs, roles and quotas', async () => {
      const { admin } = shop.client;
      const rules = () => admin.listAcls({ principal: `User:${way}` });
      await begin('#/security/rules', 'New ACL', way);
      await field(page, /^name/).fill('ord*');
      await finish('Add');
      await expect.poll(rules).toMatchObject([{ resourceName: 'ord', pattern: 'prefixed', operation: 'read' }]);
      await begin('#/security/rules', new RegExp(`^Remove: allow User:${way}`));
      await finish('Remove');
      await expect.poll(rules).toEqual([]);
      await begin('#/security/roles', 'New role', `${way}\talice\nbob`);
      await finish('Save');
      await visit.open('#/security/roles');
      await shows(rows(page, 'Roles').filter({ hasText: way }), 'alice, bob');
      await begin('#/security/quotas', 'New quota', way);
      await field(page, 'limit').fill('2 MB');
      await finish('Save');
      await expect
        .poll(() => admin.listQuotas())
        .toEqual([{ entity: { user: way }, limits: { producer_byte_rate: 2e6 } }]);
      await begin('#/security/quotas', 'Change');
      await field(page, /^limit/).fill('');
      await finish('Remove');
      await expect.poll(() => admin.listQuotas()).toEqual([]);
    });

    test('of an ongoing reassignment: throttle and cancel', async () => {
      const { admin } = shop.client;
      const topic = `slow-${way}`;
      await admin.createTopic({ name: topic, assignment: [[1]] });
      const producer = shop.client.producer();
      for (let left = 8; left > 0; left--) await producer.send({ topic, value: Buffer.alloc(900_000, 'a') });
      await visit.open(`#/moves/new?what=topic&topic=${topic}&to=2&limit=1+kB`);
      await ready(page, 'Run').click();
      await shows(rows(page, 'Reassignments'), `${topic}-0`);
      expect(await visit.axe()).toEqual([]);
      await begin('#/moves', 'Throttle');
      await field(dialog(page), /^per second/).fill('2 kB');
      await finish('Save');
      await visit.open('#/moves');
      await shows(page.getByRole('definition'), '2.0 kB/s');
      await begin('#/moves', 'Cancel');
      await finish('Cancel reassignments');
      await expect.poll(() => admin.listPartitionReassignments()).toEqual([]);
      expect((await admin.metadata({ topics: [topic] })).topics[0]?.partitions[0]?.replicas).toEqual([1]);
    });
  });

  test('of selected topics: configure all, then delete all', async () => {
    await shop.client.admin.createTopics([{ name: 'old-1' }, { name: 'old-2' }]);
    await visit.open('#/topics?find=old');
    for (const [opener, typed, action] of [
      ['Settings', 'retention.ms=1000', 'Save'],
      ['Delete', '2 topics', 'Delete'],
    ] as const) {
      for (const name of ['old-1', 'old-2']) await page.getByLabel(`select ${name}`).check();
      await begin('#/topics?find=old', opener, typed);
      await ready(dialog(page), action).click();
      await dialog(page).waitFor({ state: 'detached' });
      if (action === 'Save') await expect.poll(() => setting('topic', 'old-2', 'retention.ms')).toBe('1000');
    }
    await shows(page, 'No topic has this name');
  });

  test("of a partition's first offset, a broker's setting, and leaders", async () => {
    await begin('#/topics/orders.dead?open=0', 'Delete records', '\t');
    await field(dialog(page), 'all before offset').fill('10');
    await field(dialog(page), /^type/).fill('orders.dead');
    await ready(dialog(page), 'Delete').click();
    await shows(page, 'orders.dead-0 begins at offset 10 now.');
    expect(await shop.cluster.records('orders.dead')).toHaveLength(6);
    await visit.open('#/brokers/2/settings?find=log.retention.bytes');
    await link(page, 'log.retention.bytes').click();
    await field(page, /^value/).fill('5000000000');
    await ready(page, 'Save').click();
    await shows(rows(page, 'Settings'), 'this broker');
    expect(await setting('broker', '2', 'log.retention.bytes')).toBe('5000000000');
    await begin('#/brokers', 'Elect preferred leaders');
    await ready(page, 'Elect').click();
    await shows(page, /preferred leader\./);
  });
});
