import { describe, expect, test } from 'vitest';
import { hasPostgres, hasPostgresVersion } from '../../kit/postgres/postgres.ts';
import { Capture, ITEMS, insert, sharedServers } from './capture-fixture.ts';

const PARTITION = `create schema s; create table s.parent (id int primary key, v text) partition by range (id);
  create table items partition of s.parent default;`;
const VIA_ROOT = 'with (publish_via_partition_root = true)';
const hasSchemas = await hasPostgresVersion(15, 'TABLES IN SCHEMA');
const hasExcept = await hasPostgresVersion(19, 'FOR ALL TABLES EXCEPT');

describe.skipIf(!(await hasPostgres())).concurrent('a publication that does not publish a listed table', () => {
  const servers = sharedServers();

  test.skipIf(!hasExcept)('is rejected if it excepts the table', async () => {
    await using shop = await Capture.create(servers, ITEMS);
    await shop.sql(`create publication ${shop.slot} for all tables except (table items)`);
    await expect(shop.run()).rejects.toThrow('must list items by name');
  });

  test.skipIf(!hasSchemas)(
    'is rejected at the start and later, if a schema has the parent of a partition',
    async () => {
      await using shop = await Capture.create(servers, PARTITION);
      await shop.sql(`create publication ${shop.slot} for table items, tables in schema s ${VIA_ROOT}`);
      await expect(shop.run()).rejects.toThrow('must list items by name');
      await shop.sql('alter table s.parent set schema public');
      await shop.start();
      await shop.sql(insert(1));
      expect(await shop.operations()).toEqual(['c1']);
      await shop.sql('alter table parent set schema s');
      await expect(shop.result).rejects.toThrow('must list items by name');
    },
  );

  test('stops the source at a change from that time, although it has been corrected', async () => {
    await using shop = await Capture.create(servers, PARTITION);
    await shop.start();
    await shop.stop();
    await shop.sql(`alter publication ${shop.slot} add table s.parent`);
    await shop.sql(insert(1));
    await shop.sql(`alter publication ${shop.slot} drop table only s.parent`);
    await expect(shop.run()).rejects.toThrow('the changes of items as those of its partitioned table');
  });
});
