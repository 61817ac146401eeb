import type { Instant } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { appliedQuota, payerOf } from './precedence.ts';
import type { QuotaKey } from './quota.ts';
import { QuotaAccount, WAIT_MS_MAX } from './quota-account.ts';
import { QuotaAccounts } from './quota-accounts.ts';
import { entityKey, type QuotaEntity } from './quota-entity.ts';
import { RateWindow } from './rate-window.ts';

const window = { samples: 11, sampleMs: 1000 };
const at = (ms: number) => ms as Instant;
const BYTES = 'producer_byte_rate';

class Limits {
  revision = 0;
  readonly #entities = new Map<string, Map<string, number>>();

  get size(): number {
    return this.#entities.size;
  }

  of(entity: QuotaEntity) {
    return this.#entities.get(entityKey(entity));
  }

  set(entity: QuotaEntity, limit: number | undefined, key: QuotaKey = BYTES): this {
    this.#entities.set(entityKey(entity), new Map(limit === undefined ? [] : [[key, limit]]));
    this.revision++;
    return this;
  }
}

describe('precedence', () => {
  const pair = { user: 'alice', clientId: 'loader' };
  const order: [entity: QuotaEntity, holder: QuotaEntity][] = [
    [pair, pair],
    [{ user: 'alice', clientId: null }, pair],
    [{ user: 'alice' }, { user: 'alice' }],
    [{ user: null, clientId: 'loader' }, pair],
    [{ user: null, clientId: null }, pair],
    [{ user: null }, { user: 'alice' }],
    [{ clientId: 'loader' }, { clientId: 'loader' }],
    [{ clientId: null }, { clientId: 'loader' }],
  ];

  test('each of the eight levels counts when those before it are gone, with its own account', () => {
    const limits = new Limits().set({ user: 'bob' }, 99).set({ user: 'alice', clientId: 'other' }, 99);
    for (const [level, [entity]] of order.entries()) limits.set(entity, level + 1);
    for (const [level, [entity, holder]] of order.entries()) {
      expect(appliedQuota(limits, BYTES, payerOf('User:alice', 'loader'))).toEqual({ limit: level + 1, holder });
      limits.set(entity, undefined);
    }
    expect(appliedQuota(limits, BYTES, pair)).toBeUndefined();
  });

  test('a nearer entity without this limit hides nothing', () => {
    const limits = new Limits().set(pair, 1, 'consumer_byte_rate').set({ user: null }, 2);
    expect(appliedQuota(limits, BYTES, pair)?.limit).toBe(2);
  });

  test('an address comes before the default, which gives an account to each', () => {
    const key = 'connection_creation_rate';
    const limits = new Limits().set({ ip: '10.0.0.7' }, 1, key).set({ ip: null }, 2, key);
    expect(appliedQuota(limits, key, { ip: '::ffff:10.0.0.7' })?.limit).toBe(1);
    expect(appliedQuota(limits, key, { ip: '10.0.0.8' })).toEqual({ limit: 2, holder: { ip: '10.0.0.8' } });
  });
});

describe('a window', () => {
  test('measures over its age at first, then over ten samples and the begun part of the last', () => {
    const used = new RateWindow(window, at(0));
    used.add(1100, at(0));
    expect([100, 5000, 10_500].map((ms) => used.rate(at(ms)))).toEqual([1100, 220, 1100 / 10.5]);
    used.add(2050, at(10_900));
    expect([11_250, 20_999, 21_000].map((ms) => Math.round(used.rate(at(ms))))).toEqual([200, 186, 0]);
  });
});

describe('an account', () => {
  test.each([100, 1000, 16_384])('keeps a greedy client with requests of %i bytes at its limit', (bytes) => {
    const account = new QuotaAccount(BYTES, 100_000, window, at(0));
    let [now, sent, longest] = [0, 0, 0];
    for (; now < 30_000; sent += bytes) {
      account.spend(bytes, at(now));
      longest = Math.max(longest, account.waitMs(at(now)));
      now += account.waitMs(at(now));
    }
    expect(sent / (now / 1000) / 100_000).toBeCloseTo(31 / 30, 2);
    expect(longest).toBeLessThanOrEqual(Math.ceil(bytes / 100));
  });

  test('saves up one window and no more; beyond it the wait is the excess over the limit', () => {
    const account = new QuotaAccount(BYTES, 1000, window, at(0));
    account.spend(11_000, at(60_000));
    expect(account.waitMs(at(60_000))).toBe(0);
    account.spend(2500, at(60_000));
    expect([60_000, 62_000, 62_500].map((ms) => account.waitMs(at(ms)))).toEqual([2500, 500, 0]);
  });

  test('a debt has an end, and time waits one sample at most', () => {
    const bytes = new QuotaAccount(BYTES, 1, window, at(0));
    const time = new QuotaAccount('request_percentage', 1, window, at(0));
    for (const account of [bytes, time]) account.spend(1e9, at(0));
    expect([bytes.waitMs(at(0)), bytes.waitMs(at(WAIT_MS_MAX))]).toEqual([WAIT_MS_MAX, 0]);
    expect([0, 10_500, 11_000].map((ms) => time.waitMs(at(ms)))).toEqual([1000, 500, 0]);
  });

  test('a portion is the credit, one sample while little is owed, and nothing while a window is', () => {
    const account = new QuotaAccount('consumer_byte_rate', 1000, window, at(0));
    expect(account.portion(at(4000))).toBe(5000);
    account.spend(17_000, at(4000));
    expect([4000, 5000, 5001].map((ms) => account.portion(at(ms)))).toEqual([0, 0, 1000]);
  });
});

describe('the accounts of a node', () => {
  const [one, other] = ['one', 'other'].map((clientId) => ({ user: 'alice', clientId }));

  test('the clients of a user share one, which follows its limit and ends with it', () => {
    const limits = new Limits().set({ user: 'alice' }, 1000);
    const accounts = new QuotaAccounts(() => limits, window);
    accounts.of(BYTES, one!, at(0))!.spend(5000, at(0));
    expect(accounts.of(BYTES, other!, at(0))!.waitMs(at(0))).toBe(4000);
    const before = accounts.generation(at(0));
    limits.set({ user: 'alice' }, 2000);
    expect(accounts.generation(at(0))).not.toBe(before);
    expect(accounts.use(at(0))).toEqual([
      { key: BYTES, entity: { user: 'alice' }, limit: 2000, rate: 5000, throttleMs: 2000 },
    ]);
    limits.set({ user: 'alice' }, undefined);
    expect([accounts.of(BYTES, one!, at(0)), accounts.size(at(0))]).toEqual([undefined, 0]);
  });

  test('those of idle clients expire, and many client ids take bounded memory', () => {
    const limits = new Limits().set({ clientId: null }, 1000);
    const accounts = new QuotaAccounts(() => limits, window);
    accounts.of(BYTES, one!, at(0));
    accounts.of(BYTES, other!, at(0))!.spend(1, at(300_000));
    expect(accounts.use(at(600_000)).map(({ entity }) => entity)).toEqual([{ clientId: 'other' }]);
    for (let name = 0; name < 20_100; name++) accounts.of(BYTES, { user: '', clientId: `${name}` }, at(600_000));
    expect(accounts.size(at(600_000))).toBe(20_000);
  });
});
