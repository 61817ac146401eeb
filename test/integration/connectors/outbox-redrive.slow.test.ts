import { originOf } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { hasPostgres } from '../../kit/postgres/postgres.ts';
import { Capture, sharedServers } from './capture-fixture.ts';

describe.skipIf(!(await hasPostgres()))("the outbox's dead letters", () => {
  const servers = sharedServers();

  test('name only a listed topic as the target of a redrive', async () => {
    await using shop = await Capture.create(servers, '');
    await shop.start({ tables: undefined, outbox: [shop.name] });
    const headers = [['x-original-topic', 'unlisted']];
    for (const topic of ['unlisted', shop.name]) {
      const message = JSON.stringify({ version: 1, topic, partition: 9, value: '', headers });
      await shop.sql(`select pg_logical_emit_message(true, 'moldau.outbox', '${message}')`);
    }
    await shop.caughtUp();
    expect((await servers.cluster.records(`${shop.name}.failed`)).map(originOf)).toEqual([undefined, shop.name]);
  });
});
