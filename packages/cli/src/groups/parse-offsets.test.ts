import { expect, test } from 'vitest';
import { parseOffsets } from './parse-offsets.ts';

const web = { topic: 'web', partition: 0, offset: 42 };
const logs = { topic: 'logs', partition: 11, offset: 7 };
const parse = (text: string) => parseOffsets('saved', text, 'billing');

test.each([
  ['as Kafka exports them', 'web,0,42\nlogs,11,7\n'],
  ['quoted, with the group, between others', '"billing","web",0,42\n"mail","web",0,1\n"billing","logs",11,7'],
  ['from a spreadsheet', 'offsets of billing\r\n\r\nOffset;Topic;Partition;\r\n42;web;0;\r\n7;logs;11;\r\n;;;\r\n'],
  [
    'from a description by Kafka',
    `
GROUP    TOPIC  PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID  HOST  CLIENT-ID
billing  web    0          42              50              8    -            -     -
billing  web    1          -               0               -    -            -     -

GROUP    TOPIC  PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID  HOST  CLIENT-ID
billing  logs   11         7               7               0    -            -     -
`,
  ],
  [
    'from a description by moldau',
    `billing  Empty, classic, coordinator 1, 0 members, lag 8
topic  partition  offset  end  lag  behind  reader
web    0          42      50   8    1.5m    -
logs   11         7       7    0    -       -
`,
  ],
  ['from a plan', 'topic  partition  before  after\nweb    0          1       42\nlogs   11         -       7\n'],
  [
    'from a plan with its notes and its last line',
    `topic  partition  before  after
web    0          1       42     the log ends here, before 99
logs   11         -       7
nothing was changed; --execute does it
`,
  ],
  ['from a plan that was carried out', 'topic partition before after\nweb 0 1 42\nlogs 11 - 7\n2 offsets set\n'],
  ['from a spreadsheet without a heading', 'web;0;42;\r\nlogs;11;7;\r\n'],
  ['as JSON', JSON.stringify({ group: 'billing', partitions: [web, { ...web, partition: 1, offset: null }, logs] })],
])('offsets are read %s', (_, text) => expect(parse(text)).toEqual([web, logs]));

test.each([
  ['web,0,42\nweb,0', 'saved: line 2 is not a row of topic, partition and offset, such as web,0,42'],
  ['web,0,42\nweb,1,1,000', 'saved: line 2 has an extra number after'],
  ['topic,partition,offset\nweb,1,1,000', 'saved: line 2 has an extra number after'],
  ['web,0,4.2E+10', 'saved: line 1 is not a row of'],
  ['web,0,42\nweb,0,43', 'saved: web-0 is listed twice'],
  ['topic,partition,lag\nweb,0,1', 'saved: no column is called offset, only topic, partition, lag'],
  ['mail,web,0,1', "saved: it has no offsets of group 'billing'"],
  ['', "saved: it has no offsets of group 'billing'"],
  ['{"partitions":[{"topic":"web"}]}', 'saved: entry 1 does not have the form { "topic": "web", "partition": 0,'],
  ['{', 'saved: invalid JSON: '],
])('%j is rejected with its reason', (text, reason) => expect(() => parse(text)).toThrow(reason));

test('what `describe --json` prints calls the offset currentOffset', () => {
  const partitions = [42, null].map((currentOffset, partition) => ({ topic: 'web', partition, currentOffset }));
  expect(parseOffsets('file', JSON.stringify({ partitions }), 'billing')).toEqual([
    { topic: 'web', partition: 0, offset: 42 },
  ]);
});

const orders = (offset: number, partition = 0) => ({ topic: 'orders', partition, offset });
const json = JSON.stringify;

// biome-ignore format: a file on each line
test.each([
  'consumer_group,topic,partition,offset\nbilling,orders,0,1500\nshipping,orders,1,7',
  'Group ID,topic,partition,offset\nbilling,orders,0,1500\nshipping,orders,1,7',
  'Group ID  Topic   Partition  Offset\nbilling   orders  0          1500\nshipping  orders  1          7',
  'topic,partition,offset,new offset\norders,0,5,1500',
  'Topic Name;Partition ID;Offset;Target_Offset\norders;0;5;1500',
  'a;b,orders,0,3\nbilling,orders,0,1500',
  '"a,b",orders,0,3\n"two\nlines",orders,0,4\n"billing ",orders,0,5\nbilling,orders,0,1500',
  '# saved before the release\norders,0,1500',
  '# offsets by topic and partition, "old\n#orders,0,7\norders,0,1500\n# end',
  '# partition,topic,offset\n0,orders,1500',
  'Offsets of billing\n\norders,0,1500',
  'Offsets by topic and partition\ntopic,partition,offset\norders,0,1500',
  'orders,0,"1,500"',
  'orders;0;1\u00a0500',
  'orders:0:1500',
  'orders,0,1500.0',
  'orders;0.0;1500,00',
  'Topic,Partition,Current Offset,End Offset,Lag\norders,0,1500,2000,500',
  'Topic   Partition  Current Offset  End Offset  Lag\norders  0          1500            2000        500',
  '\ttopic\tpartition\toffset\n0\torders\t0\t1500',
  '| topic | partition | offset |\n| --- | :-: | --- |\n| orders | 0 | 1500 |',
  'shipping  Empty, classic, coordinator 1, 0 members, lag 0\ntopic partition offset\norders 1 7\nbilling  Empty, classic, coordinator 1, 0 members, lag 0\ntopic partition offset\norders 0 1500',
  json([{ group: 'billing', ...orders(1500) }, { group: 'shipping', ...orders(7, 1) }]),
  json([{ groupId: 'billing', ...orders(1500) }, { groupId: 'shipping', ...orders(7, 1) }]),
  json([{ ...orders(5), new_offset: '1500' }]),
  `${json({ group: 'shipping', partitions: [orders(7, 1)] })}\n${json({ group: 'billing', partitions: [orders(1500)] })}`,
  `there is no group 'billing' yet\n${json({ group: 'billing', partitions: [orders(1500)] })}`,
  // Released versions read these, too.
  'sep=;\ntopic;partition;offset\norders;0;1500',
  ',topic,partition,offset\n0,orders,0,1500',
  '#,topic,partition,offset\n1,orders,0,1500',
  '# topic partition offset\n1 orders 0 1500',
  '| topic | partition | offset |\n|---|---|---|\n| orders | 0 | 1500 |',
  '┌───┐\n│ topic │ partition │ offset │\n│ orders │ 0 │ 1500 │\n└───┘',
  "'orders', '0', '1500'",
  '"orders" 0 1500',
  'export_2026-01-31T12:00\norders\t0\t1500\t',
  'topic\tpartition\toffset\n\torders\t0\t1500',
  'topic,partition,offset,note\norders,0,1500,before the release, by Ana',
  'billing,orders,0,1500,a note',
  'topic partition offset end lag behind reader\norders 0 1500 1900 400 - worker 1',
  'GROUP TOPIC PARTITION CURRENT-OFFSET LAG\nnight shift orders 0 4 1\nbilling orders 0 1500 2',
  'topic,partition,offset,client-id\norders,0,1500,billing\norders,1,-,-',
  'group,topic,partition,offset\nbilling,orders,0,1500\nTotal,,0,1500',
  'mail;orders;0;3\nbilling,orders,0,1500',
  '"unfinished title\ntopic,partition,offset\norders,0,1500',
  "Consumer group 'billing' has no active members.\n\nGROUP TOPIC PARTITION CURRENT-OFFSET LAG\nbilling orders 0 1500 2\n\nConsumer group 'mail' has no active members.\n\nGROUP TOPIC PARTITION CURRENT-OFFSET LAG\nmail orders 0 1 2",
])('%j is offset 1500 of orders-0', (text) => expect(parse(text)).toEqual([orders(1500)]));

test.each(['orders,0,1500\norders:1:7', 'topic,partition,offset\norders,0,1500\noffset;topic;partition\n7;orders;1'])(
  '%j has two offsets',
  (text) => expect(parse(text)).toEqual([orders(1500), orders(7, 1)]),
);

test('groups and topics may look like comments, numbers and headings', () => {
  expect(parseOffsets('saved', '#team,orders,0,1500\nmail,orders,1,7', '#team')).toEqual([orders(1500)]);
  expect(parse('billing,2026,0,5\nmail,2026,0,7')).toEqual([{ topic: '2026', partition: 0, offset: 5 }]);
  expect(parseOffsets('saved', 'partition,topic,0,5', 'partition')).toMatchObject([{ topic: 'topic' }]);
});

// biome-ignore format: a file on each line
test.each([
  ['topic,partition,offset,lag\norders,0,1,500,500', 'line 2 has an extra number after'],
  ['topic partition offset lag\norders 0 1 500 500', 'line 2 has an extra number after'],
  ['topic,partition,offset,group\norders,1,7,billing\norders,0,1,500,billing', 'line 3 has an extra number after'],
  ['orders,0,1,500', 'line 1 has an extra number after'],
  ['orders,0,1.5E+03', "'1.5E+03' is in scientific notation, so digits may be lost"],
  ['orders,0,1.000', "'1.000' may have a thousands separator or decimals"],
  ['orders;0;5,000', "'5,000' may have a thousands separator or decimals"],
  ['orders,0,9007199254740993', "'9007199254740993' is too large"],
  ['orders,0,1500\norders/1/7', 'line 2 is not a row of'],
  ['orders:0:1500\norders:1', 'line 2 is not a row of'],
  ['topic,partition,offset\norders,0,1500\norders:1:7', 'line 3 is not a row of'],
  ['group,topic,partition,offset\nbilling,orders,0,1500\norders,1,7', 'line 3 is not a row of'],
  ['billing,orders,0,1500\norders,1,7', 'line 2 names no group, unlike line 1'],
  ['group,topic,partition,offset\nbilling,orders,0,1500\n,orders,1,7', 'line 3 names no group'],
  ['orders,1,7\ntopic,partition,offset\norders,0,1500', 'line 1 has an offset, but is above the heading'],
  ['orders,0,1500\n"orders,1,7\norders,2,7', 'line 2 has a quote that is not closed'],
  ['topic,partition,offset,offset\norders,0,5,1500', 'line 2 has different offsets'],
  ['Gruppe,topic,partition,offset\nbilling,orders,0,1500\nshipping,orders,1,7', "column 'Gruppe' seems to name groups"],
  ['group,topic,partition,offset\nshipping,orders,0,7', '--from-group shipping'],
  ['shipping,orders,0,7', '--from-group shipping'],
  ['Group ID,topic,partition,offset\nshipping,orders,0,7\nmail,orders,1,7', '--from-group shipping'],
  [json([{ group: 'shipping', ...orders(7) }, { group: 'mail', ...orders(7, 1) }]), '--from-group shipping'],
  ['Group ID,topic,partition,offset\nshipping,orders,0,x', "'x' is not a whole number"],
])('%j is rejected: %s', (text, reason) => expect(() => parse(text)).toThrow(reason));

test('a partition with an empty offset is left out with a warning', () => {
  const warnings: string[] = [];
  const offsets = parseOffsets('saved', 'orders,0,1500.0\norders,1,', 'billing', {
    warn: (text) => warnings.push(text),
  });
  expect([offsets, warnings]).toEqual([[orders(1500)], ['saved: line 2 has no offset, so orders-1 is not changed']]);
});

// biome-ignore format: a file on each line
test.each([
  json({ group: 'shipping', partitions: [{ group: 'shipping', topic: 'orders', partition: 0, currentOffset: 7 }] }),
  json({ group: 'shipping', partitions: [{ ...orders(7), before: 3 }] }),
  json([{ group: 'shipping', ...orders(7) }]),
  'shipping  Empty, classic, coordinator 1, 0 members, lag 0\ntopic partition offset\norders 0 7',
  'consumer_group,topic,partition,offset\nshipping,orders,0,7',
])('%j has a single other group, whose offsets are copied with a warning', (text) => {
  const warnings: string[] = [];
  const offsets = parseOffsets('saved', text, 'billing', { warn: (warning) => warnings.push(warning) });
  expect([offsets, warnings]).toEqual([[orders(7)], ["saved: copying the offsets of group 'shipping'"]]);
  expect(() => parseOffsets('saved', text, 'billing', { isExactGroup: true })).toThrow("only of 'shipping'");
});

test.each([
  ['topic,partition,current_offset,offset\norders,0,5,1500', 'offset', 'current_offset'],
  ['topic,partition,offset,Committed Offset\norders,0,1500,5', 'offset', 'Committed Offset'],
  ['topic,partition,CURRENT-OFFSET,offset\norders,0,1500,5', 'CURRENT-OFFSET', 'offset'],
])('%j uses the column that released versions use, and names it', (text, used, other) => {
  const warnings: string[] = [];
  expect(parseOffsets('saved', text, 'billing', { warn: (warning) => warnings.push(warning) })).toEqual([orders(1500)]);
  expect(warnings).toEqual([expect.stringContaining(`column '${used}' is used, not '${other}'`)]);
});

test('a group id with spaces is read from an aligned table', () => {
  const text = 'GROUP TOPIC PARTITION NEW-OFFSET\nteam 1 mail orders 0 1500\nbilling orders 1 7';
  expect(parseOffsets('saved', text, 'team 1 mail')).toEqual([orders(1500)]);
});

test('rows of a group with a similar id are left out with a warning', () => {
  const warnings: string[] = [];
  const text = 'billing,orders,0,1500\nmail,orders,0,1\nBilling,orders,1,7';
  expect(parseOffsets('saved', text, 'billing', { warn: (warning) => warnings.push(warning) })).toEqual([orders(1500)]);
  expect(warnings).toEqual(["saved: the rows of group 'Billing' are left out, because it is not 'billing'"]);
});
