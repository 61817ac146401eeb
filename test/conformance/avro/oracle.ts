import assert from 'node:assert/strict';
import { join } from 'node:path';
import { ParsedSchema } from '@moldau/schema-formats';
import { mavenJars } from '../../kit/installation.ts';
import { runProgram } from '../../kit/run-program.ts';
import type { ConformanceTest } from '../conformance-test.ts';
import { compareLogicalValues } from './logical-values.ts';
import { randomPair } from './random-pair.ts';

const VERSION = '1.12.2';
const PAIRS = 10_000;

export const avroJars = (): Promise<string> => mavenJars(`avro-${VERSION}`, join(import.meta.dirname, 'pom.xml'));

/** Runs a program of this folder, which prints one line for each line of its input. */
export async function runAvroProgram(name: string, lines: readonly string[]): Promise<string[]> {
  const options = ['-Xmx200m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', join(await avroJars(), '*')];
  const output = await runProgram('java', [...options, join(import.meta.dirname, name)], {
    input: Buffer.from(lines.join('\n')),
    timeoutMs: 600_000,
  });
  return String(output).trimEnd().split('\n');
}

/** The registry's comparison of Avro schemas must reach the verdicts of Apache Avro's SchemaCompatibility. */
export const avroOracle: ConformanceTest = {
  name: 'avro-oracle',
  install: () => avroJars().then(() => VERSION),
  begin: async () => ({
    steps: [
      { scenario: 'random pairs', apis: [], run: compareVerdicts },
      { scenario: 'logical types', apis: [], run: async () => compareLogicalValues(await avroJars()) },
    ],
    end: async () => {},
  }),
};

async function compareVerdicts(): Promise<string> {
  const pairs = Array.from({ length: PAIRS }, (_, seed) => randomPair(seed));
  const expected = await runAvroProgram(
    'Verdicts.java',
    pairs.map((pair) => pair.join('\t')),
  );
  let compatible = 0;
  for (const [seed, pair] of pairs.entries()) {
    const [older, newer] = [validated(pair[0]), validated(pair[1])];
    const verdicts = (['backward', 'forward'] as const).map(
      (direction) => newer.differencesFrom(older, { direction, policy: 'STRICT' }).length === 0,
    );
    assert.equal(
      verdicts.join(' '),
      expected[seed],
      `seed ${seed}: Apache Avro says ${expected[seed]} for ${pair.join(' and ')}`,
    );
    compatible += verdicts.filter(Boolean).length;
  }
  const note = `${PAIRS} pairs in both directions: ${compatible} compatible, ${2 * PAIRS - compatible} incompatible`;
  assert(Math.abs(compatible - PAIRS) < PAIRS / 2, `one verdict is too rare in ${note}`);
  return note;
}

function validated(schema: string): ParsedSchema {
  const parsed = new ParsedSchema({ schemaType: 'AVRO', schema, dependencies: [] });
  parsed.validate();
  return parsed;
}
