import type { InvalidRow } from '@moldau/connectors';
import { describe, expect, test } from 'vitest';
import { hasPostgres } from '../../kit/postgres/postgres.ts';
import { Capture, sharedServers } from './capture-fixture.ts';

/** In hexadecimal digits, it is longer than any string of Node. */
const HUGE = `convert_to(repeat(repeat('x', 1000000), 270), 'UTF8')`;
const FILES = 'create table items (id int primary key, body bytea compression lz4, v text);';

describe.skipIf(!(await hasPostgres()))('a value that no string can hold', () => {
  const servers = sharedServers();

  test('makes its row invalid, unless its column is excluded', async () => {
    await using shop = await Capture.create(servers, `${FILES} insert into items values (1, ${HUGE}, 'a')`);
    const invalid: unknown[] = [];
    const onInvalid = ({ key, record, error }: InvalidRow) => {
      invalid.push([JSON.parse(String(record.value)).after, error.message]);
      return { topic: shop.topic, key, value: null };
    };
    await shop.start({ onInvalid });
    expect(invalid).toEqual([[{ id: 1, v: 'a' }, expect.stringContaining('The text of the column body has more')]]);
    await shop.stop();
    await shop.sql(`insert into items select 2, body, 'b' from items; insert into items values (3)`);
    await shop.start({ excludeColumns: { items: ['body'] } });
    const rows = (await shop.records()).map(({ value }) => value?.after);
    expect(rows).toEqual([undefined, { id: 2, v: 'b' }, { id: 3, v: null }]);
  });
});
