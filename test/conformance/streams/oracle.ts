import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import type { ConformanceTest } from '../conformance-test.ts';
import { type Case, type CaseStep, CLOSING, KINDS, type Result, randomCase } from './cases.ts';
import { DIFFERENCES } from './differences.ts';
import { compareOnCluster } from './on-cluster.ts';
import { runInKafkaStreams, runInMoldau } from './run-case.ts';
import { installStreams } from './streams-program.ts';

/** Moldau's stream processing must have the same results as Kafka Streams. */
export function streamsOracle(count: number): ConformanceTest {
  return {
    name: 'streams-oracle',
    install: installStreams,
    async begin(context) {
      const cases = Array.from({ length: count }, (_, seed) => randomCase(seed));
      const results = await runInKafkaStreams([...cases.map(forKafkaStreams), ...DIFFERENCES]);
      const casesOf = (kind: string) => cases.filter((each) => each.kind === kind);
      const steps = [
        ...KINDS.map((kind) => ({ scenario: kind, run: () => compareKind(casesOf(kind), results) })),
        { scenario: 'known differences', run: () => checkDifferences(results.slice(cases.length)) },
        { scenario: 'keyBy and windows on the cluster', run: () => compareOnCluster(context) },
      ];
      return { steps: steps.map((step) => ({ ...step, apis: [] })), end: async () => {} };
    },
  };
}

async function compareKind(cases: ReturnType<typeof randomCase>[], bySeed: Result[][]): Promise<string> {
  let [compared, lateRecords] = [0, 0];
  for (const each of cases) {
    const { results, late } = await runInMoldau(each).catch((cause) => {
      throw new Error(`${cause} in ${JSON.stringify(each)}`, { cause });
    });
    const last = each.steps.at(-1)!;
    const [moldau, kafka] = [linesOf(last, results), linesOf(last, withoutExtras(last, bySeed[each.seed]!))];
    assert(isDeepStrictEqual(moldau, kafka), `the results differ: ${JSON.stringify({ moldau, kafka, ...each })}`);
    compared += results.filter(({ key }) => key !== CLOSING.key).length;
    lateRecords += late;
  }
  assert(compared > 0, 'no results were compared; raise --cases');
  const expectsLate = 'graceMs' in cases[0]!.steps.at(-1)!;
  assert.equal(
    lateRecords > 0,
    expectsLate,
    `${lateRecords} records were late; only windows and stream joins must have some`,
  );
  return `${cases.length} cases, ${compared} results, ${lateRecords} late records`;
}

async function checkDifferences(results: Result[][]): Promise<string> {
  const shown = (all: Result[]) => all.map(({ value, time }) => `${value}@${time}`);
  for (const [index, { steps, records, ...expected }] of DIFFERENCES.entries()) {
    const moldau = shown((await runInMoldau({ steps, records })).results);
    const found = { name: expected.name, moldau, kafka: shown(results[index]!) };
    assert.deepEqual(found, expected, `a difference has changed: ${JSON.stringify(found)}`);
  }
  return `${DIFFERENCES.length} cases`;
}

/** Kafka Streams stores a join's records for less than twice `withinMs` plus the grace, which at 0 is 1 ms too short. */
function forKafkaStreams({ steps, records }: Case): Case {
  const adjusted = (step: CaseStep) =>
    step.type === 'join' && step.withinMs === 0 ? { ...step, graceMs: step.graceMs + 1 } : step;
  return { steps: steps.map(adjusted), records };
}

/** Removes Kafka Streams' retractions, and each "no match" that one of its own later results contradicts. */
function withoutExtras({ type }: CaseStep, results: Result[]): Result[] {
  if (type !== 'join') return results.filter(({ value }) => !value.endsWith('retracted'));
  return results.filter(({ value }, index) => {
    const [left, right] = value.split('&');
    return right !== 'none' || !results.slice(index + 1).some((later) => later.value.startsWith(`${left}&`));
  });
}

/** Final windows and stream joins have no defined order. Times are compared unless differences.ts lists them. */
function linesOf(step: CaseStep, results: Result[]): string[] {
  const isFinal = 'emit' in step && step.emit === 'final';
  const hasSameTimes = step.type === 'session' ? isFinal : step.type !== 'aggregate' && step.type !== 'window';
  const lines = results.map(({ key, value, time }) => `${key} ${value}${hasSameTimes ? `@${time}` : ''}`);
  return isFinal || step.type === 'join' ? lines.sort() : lines;
}
