import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type LeaderEpoch, type NodeId, type Offset, type Timestamp, type Uuid, ZERO_UUID } from '@moldau/core';
import { encodeMetadataBatch, goalsToRecord, noGoals } from '@moldau/metadata';
import { encodeBatch, encodeControlBatch } from '@moldau/records';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { dumpOf } from './dump-file.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-cli-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const timestamp = 0 as Timestamp;

function dump(name: string, bytes: Buffer, records = false): string[] {
  const file = join(directory, name);
  mkdirSync(join(file, '..'), { recursive: true });
  writeFileSync(file, bytes);
  return [...(dumpOf(file)?.(file, { records }) ?? [])];
}

function batch(baseOffset: number, value: string): Buffer {
  const place = { baseOffset: baseOffset as Offset, leaderEpoch: 4 as LeaderEpoch };
  return encodeBatch({ records: [{ timestamp, key: null, value: Buffer.from(value) }], ...place });
}

test('a segment has a line for each batch, and with --records for each record', () => {
  const segment = Buffer.concat([batch(5, 'one'), batch(6, 'two')]);
  const lines = dump('web-0/00000000000000000005.log', segment);
  expect(lines).toHaveLength(2);
  expect(lines[1]).toMatch(/^offsets 6 to 6, at \d+, \d+ bytes, 1 records, epoch 4, 1970-/);
  expect(dump('web-0/00000000000000000005.log', segment, true)[3]).toContain('"value":"two"');
});

test('a corrupt batch is reported with its byte position', () => {
  const first = batch(0, 'one');
  const segment = Buffer.concat([first, batch(1, 'two')]);
  segment[segment.length - 1]! ^= 1;
  expect(() => dump('00000000000000000000.log', segment)).toThrow(`corrupt batch at byte ${first.length}`);
  expect(() => dump('00000000000000000000.log', first.subarray(0, 30))).toThrow('corrupt batch at byte 0');
});

test('a credential shows its user and mechanism, and neither salt nor keys (W14)', () => {
  const secret = Buffer.from('hunter2');
  const credential = {
    name: 'alice',
    mechanism: 2,
    salt: secret,
    storedKey: secret,
    serverKey: secret,
    iterations: 4096,
  };
  const bytes = encodeMetadataBatch([{ type: 'UserScramCredentialRecord', ...credential }], timestamp);
  const hidden = { ...credential, salt: '(hidden)', storedKey: '(hidden)', serverKey: '(hidden)' };
  const line = `  0 UserScramCredentialRecord ${JSON.stringify(hidden)}`;
  expect(dump('__cluster_metadata-0/00000000000000000000.log', bytes, true).slice(1)).toEqual([line]);
  // A copy in another folder is not known by its path.
  expect(dump('copied/00000000000000000000.log', bytes, true).slice(1)).toEqual([line]);
});

test('control records show their type', () => {
  const marker = encodeControlBatch({ type: 'commit', coordinatorEpoch: 3, timestamp });
  expect(dump('00000000000000000000.log', marker)[1]).toContain('"type":"commit"');
});

test('a metadata record shows its fields, and an empty NoOpRecord shows none', () => {
  const requestId = 'AAECAwQFBgcICQoLDA0ODw' as Uuid;
  const carriedOut = {
    ...goalsToRecord(noGoals(1 as NodeId)),
    nodeGoals: [],
    requestId,
    responseVersion: 7,
    response: Buffer.from('abc'),
  };
  const passing = { ...carriedOut, requestId: ZERO_UUID, responseVersion: 0, response: Buffer.alloc(0) };
  const lines = dump(
    '__cluster_metadata-0/00000000000000000000.log',
    encodeMetadataBatch([passing, carriedOut], timestamp),
  );
  expect(lines.slice(1)).toEqual([
    '  0 NoOpRecord {}',
    `  1 NoOpRecord {"requestId":"${requestId}","responseVersion":7,"response":"YWJj"}`,
  ]);
});

test('indexes are read relative to the offset in their name', () => {
  const entry = Buffer.alloc(8);
  entry.writeInt32BE(3, 0);
  entry.writeInt32BE(4096, 4);
  expect(dump('00000000000000000100.index', entry)).toEqual(['offset 103 at 4096']);
  expect(dump('00000000000000000100.timeindex', Buffer.concat([Buffer.alloc(8), entry.subarray(0, 4)]))).toEqual([
    '1970-01-01T00:00:00.000Z up to offset 103',
  ]);
});

test('an aborted transaction shows its producer and offsets', () => {
  const entry = Buffer.alloc(34);
  for (const [i, number] of [7, 500, 501, 502].entries()) entry.writeBigInt64BE(BigInt(number), 2 + 8 * i);
  expect(dump('00000000000000000390.txnindex', entry)).toEqual([
    'producer 7, aborted from offset 500 to 501, last stable offset then 502',
  ]);
});
