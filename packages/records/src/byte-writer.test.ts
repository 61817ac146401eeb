import { onlyBuffers, type Uuid } from '@moldau/core';
import { expect, test } from 'vitest';
import { ByteReader } from './byte-reader.ts';
import { ByteWriter, varlongBytes } from './byte-writer.ts';

test('no field is lost when the buffer grows', () => {
  const uuid = 'AAECAwQFBgcICQoLDA0ODw' as Uuid;
  for (let before = 0; before < 80; before++) {
    const writer = new ByteWriter(64);
    writer.bytes(Buffer.alloc(before, 1));
    writer.int8(-2);
    writer.int16(-3);
    writer.varint(-300);
    writer.int32(2 ** 31 - 1);
    writer.varlong(-(2 ** 40));
    writer.int64(2 ** 53 - 1);
    writer.float64(0.1);
    writer.uuid(uuid);
    writer.text('Vltava', 6);
    const reader = new ByteReader(writer.finish(), before);
    expect([reader.int8(), reader.int16(), reader.varint(), reader.int32()]).toEqual([-2, -3, -300, 2 ** 31 - 1]);
    expect([reader.varlong(), reader.int64(), reader.float64()]).toEqual([-(2 ** 40), 2 ** 53 - 1, 0.1]);
    expect([reader.uuid(), reader.text(6), reader.remaining]).toEqual([uuid, 'Vltava', 0]);
  }
});

test('large parts are passed on by reference, in order', () => {
  const large = Buffer.alloc(5000, 7);
  const writer = new ByteWriter(8);
  writer.int32(1);
  writer.reference(large);
  writer.int32(2);
  writer.reference(Buffer.from([3]));
  const parts = onlyBuffers(writer.parts());
  expect(parts[1]).toBe(large);
  expect(Buffer.concat(parts)).toEqual(Buffer.concat([Buffer.from([0, 0, 0, 1]), large, Buffer.from([0, 0, 0, 2, 3])]));
});

test.each([
  ['int8', -(2 ** 7), 2 ** 7 - 1],
  ['int16', -(2 ** 15), 2 ** 15 - 1],
  ['uint16', 0, 2 ** 16 - 1],
  ['int32', -(2 ** 31), 2 ** 31 - 1],
] as const)('%s accepts %i to %i, and rejects values outside that range', (type, least, most) => {
  const writer = new ByteWriter();
  for (const value of [least, most]) writer[type](value);
  const reader = new ByteReader(writer.finish(), 0);
  expect([reader[type](), reader[type]()]).toEqual([least, most]);
  for (const value of [least - 1, most + 1, 2 ** 32 + 1, -(2 ** 32)])
    expect(() => writer[type](value)).toThrow(`${value} is outside the field's range`);
});

test.each([0, 63, 64, 2 ** 31, 2 ** 52 + 1, Number.MAX_SAFE_INTEGER])('the varlongs ±%d are exact', (magnitude) => {
  for (const value of [magnitude, 0 - magnitude, -1 - magnitude]) {
    const [writer, exact] = [new ByteWriter(), new ByteWriter()];
    writer.varlong(value);
    exact.bigVarlong(BigInt(value));
    const bytes = writer.finish();
    expect(bytes).toEqual(exact.finish());
    expect(varlongBytes(value)).toBe(bytes.length);
    expect([new ByteReader(bytes).varlong(), new ByteReader(bytes).bigVarlong()]).toEqual([value, BigInt(value)]);
  }
});
