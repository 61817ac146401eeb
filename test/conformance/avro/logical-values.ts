import assert from 'node:assert/strict';
import { join } from 'node:path';
import { SeededRandom } from '@moldau/test-kit';
import { avroFormat } from '../../../packages/schemas/src/avro/avro-format.ts';
import { localSource } from '../../../packages/schemas/src/registry-calls.ts';
import { runProgram } from '../../kit/run-program.ts';

const VALUES_PER_TYPE = 100;
const context = { topic: 'values', part: 'value' as const, headers: [] };

interface Sample {
  readonly type: { readonly type: string; readonly logicalType: string; readonly name?: string };
  readonly value: unknown;
}

/** The codec and Apache Avro's conversions must agree on each value: alone, in a union and as a default. */
export async function compareLogicalValues(jars: string): Promise<string> {
  const samples = Array.from({ length: VALUES_PER_TYPE }, (_, seed) => randomSamples(new SeededRandom(seed))).flat();
  const cases = samples.map((sample) => {
    const [schema, text] = [schemaOf(sample), textOf(sample.value)];
    const format = avroFormat(schema, [], true);
    const data = format.encode({ plain: sample.value, nullable: sample.value }, context) as Buffer;
    return { schema: format.schema, text, hex: data.toString('hex') };
  });
  const input = Buffer.from(cases.map(({ schema, text, hex }) => `${schema}\t${text}\t${hex}\n`).join(''));
  const options = ['-Xmx200m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', join(jars, '*')];
  const program = join(import.meta.dirname, 'LogicalValues.java');
  const lines = String(await runProgram('java', [...options, program], { input, timeoutMs: 600_000 })).split('\n');
  for (const [index, { schema, text, hex }] of cases.entries()) {
    const [recordHasIt, defaultsHaveIt, written] = lines[index]!.split(' ');
    const what = `${text} as ${JSON.stringify(samples[index]!.type)}`;
    assert.deepEqual([recordHasIt, defaultsHaveIt], ['true', 'true'], `Apache Avro does not read ${what}`);
    assert.equal(written, hex, `Apache Avro writes other bytes for ${what}`);
    for (const record of [read(schema, schema, written!), read(recordOf([]), schema, '')])
      assert.deepEqual(Object.values(record).map(textOf), [text, text], `the codec does not read ${what}`);
  }
  return `${cases.length} values in both directions`;
}

function randomSamples(random: SeededRandom): Sample[] {
  // Small numbers are as likely as large ones.
  const signed = (bits: number) =>
    BigInt.asIntN(1 + random.integer(bits), BigInt(`0x${random.bytes(16).toString('hex')}`));
  const utc = (nanos: bigint) => new Temporal.ZonedDateTime(nanos, 'UTC');
  const scale = random.integer(12);
  const decimal = { logicalType: 'decimal', precision: 38, scale };
  const fraction = Array.from({ length: scale }, () => random.integer(10)).join('');
  const number = scale === 0 ? `${signed(80)}` : `${signed(80)}.${fraction}`;
  const [millis, micros, nanos] = [signed(48) * 1_000_000n, signed(58) * 1000n, signed(64)];
  const uuid = random
    .bytes(16)
    .toString('hex')
    .replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  const sample = (type: string, logicalType: string, value: unknown, rest = {}) => ({
    type: { ...rest, type, logicalType },
    value,
  });
  return [
    sample('long', 'timestamp-millis', new Date(utc(millis).epochMilliseconds)),
    sample('long', 'timestamp-micros', new Temporal.Instant(micros)),
    sample('long', 'timestamp-nanos', new Temporal.Instant(nanos)),
    sample('long', 'local-timestamp-millis', utc(millis).toPlainDateTime()),
    sample('long', 'local-timestamp-micros', utc(micros).toPlainDateTime()),
    sample('long', 'local-timestamp-nanos', utc(nanos).toPlainDateTime()),
    sample('int', 'date', utc(millis).toPlainDate()),
    sample('int', 'time-millis', utc(millis).toPlainTime()),
    sample('long', 'time-micros', utc(micros).toPlainTime()),
    sample('bytes', 'decimal', number, decimal),
    sample('fixed', 'decimal', number, { ...decimal, name: 'F', size: 16 }),
    sample('bytes', 'big-decimal', number),
    sample('fixed', 'uuid', uuid, { name: 'F', size: 16 }),
  ];
}

function recordOf(fields: readonly object[]): object {
  return { type: 'record', name: 'R', fields };
}

/** Both fields have the value as their default, which a schema gives in the underlying type. */
function schemaOf({ type, value }: Sample): object {
  const bare = recordOf([{ name: 'plain', type }]);
  const data = avroFormat(bare, [], true).encode({ plain: value }, context) as Buffer;
  const { plain } = read(bare, bare, data.toString('hex'), false);
  const stored = Buffer.isBuffer(plain) ? plain.toString('latin1') : plain;
  return recordOf([
    { name: 'plain', type, default: stored },
    { name: 'nullable', type: [type.name ?? type, 'null'], default: stored },
  ]);
}

function read(
  writer: object | string,
  reader: object | string,
  hex: string,
  logicalTypes = true,
): Record<string, unknown> {
  const source = localSource(avroFormat(writer, []));
  return Object(avroFormat(reader, [], logicalTypes).decode(Buffer.from(hex, 'hex'), context, () => source));
}

function textOf(value: unknown): string {
  return value instanceof Date ? value.toISOString() : String(value);
}
