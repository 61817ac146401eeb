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
  ['web,0,42\nweb,0', 'saved: line 2 is not web,0,42 for topic, partition and offset'],
  ['web,0,42\nweb,1,1,000', 'saved: line 2 has a number behind its offset'],
  ['topic,partition,offset\nweb,1,1,000', 'saved: line 2 has a number behind its offset'],
  ['web,0,4.2E+10', 'saved: line 1 is not web,0,42'],
  ['web,0,42\nweb,0,43', 'saved: web-0 is there twice'],
  ['topic,partition,lag\nweb,0,1', 'saved: no column is called offset, only topic, partition, lag'],
  ['mail,web,0,1', "saved: it has no offsets of group 'billing'"],
  ['', "saved: it has no offsets of group 'billing'"],
  ['{"partitions":[{"topic":"web"}]}', 'saved: entry 1 is not { "topic": "web", "partition": 0, "offset": 42 }'],
  ['{', 'saved: it is no JSON: '],
])('%j is refused with its reason', (text, reason) => expect(() => parse(text)).toThrow(reason));

test('what `describe --json` prints calls the offset currentOffset', () => {
  const partitions = [42, null].map((currentOffset, partition) => ({ topic: 'web', partition, currentOffset }));
  expect(parseOffsets('file', JSON.stringify({ partitions }), 'billing')).toEqual([
    { topic: 'web', partition: 0, offset: 42 },
  ]);
});
