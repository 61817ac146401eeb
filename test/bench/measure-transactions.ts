import { startKafkaCluster } from '../kit/clusters/apache-kafka.ts';
import { startMoldau } from '../kit/clusters/start-moldau.ts';
import { QUICK_DELETION, type System } from '../kit/clusters/system.ts';
import { runProgram } from '../kit/run-program.ts';
import { percentile } from '../kit/statistics.ts';
import { type Latency, librdkafkaProgram } from './load/load.ts';
import { withTopic } from './measure.ts';

interface Transactions {
  readonly producers: number;
  /** Records per transaction. */
  readonly records: number;
  /** The size of each value. */
  readonly bytes: number;
}

interface TransactionStats extends Latency {
  readonly perSecond: number;
}

const RUNS = 5;
/** One producer shows the latency, and many show the throughput. */
const LOADS = [
  { producers: 1, records: 1, bytes: 100 },
  { producers: 16, records: 10, bytes: 100 },
] as const;

/**
 * Compares librdkafka's transactions on three nodes of Moldau and of Apache Kafka. The order is reversed in each round.
 */
export async function measureTransactions(seconds: number): Promise<string> {
  const systems = [await startKafkaCluster(3, QUICK_DELETION), await startMoldau(3, 'page-cache')];
  try {
    const lines: string[] = [];
    for (const load of LOADS) {
      const results = systems.map((): TransactionStats[] => []);
      for (let run = 0; run <= RUNS; run++)
        for (const index of run % 2 === 0 ? [0, 1] : [1, 0]) {
          const stats = await transact(systems[index]!, load, seconds);
          if (run > 0) results[index]!.push(stats);
        }
      const median = (index: number, name: keyof TransactionStats) =>
        percentile(
          results[index]!.map((stats) => stats[name]),
          0.5,
        );
      const [kafka, moldau] = [0, 1].map((index) => {
        const [rate, p50, p99] = [median(index, 'perSecond'), median(index, 'p50Ms'), median(index, 'p99Ms')];
        return { rate, text: `${rate.toFixed(0)}/s, p50 ${p50.toFixed(1)} ms, p99 ${p99.toFixed(1)} ms` };
      });
      const what = `${load.producers} producers, ${load.records} records each time`;
      const ratio = (moldau!.rate / kafka!.rate).toFixed(2);
      lines.push(`${what}: kafka ${kafka!.text}; moldau ${moldau!.text}; ${ratio} times as many`);
    }
    return lines.join('\n');
  } finally {
    await Promise.all(systems.map((system) => system.stop()));
  }
}

/** Each producer commits consecutive transactions. Then all records are read back and verified. */
export async function transact(
  system: System,
  { producers, records, bytes }: Transactions,
  seconds: number,
): Promise<TransactionStats> {
  const program = await librdkafkaProgram('kafka-transactions');
  return await withTopic(system, { bytes }, async ({ bootstrap, topic, partitions }) => {
    const args = [bootstrap, topic, partitions, bytes, producers, records, seconds].map(String);
    const output = await runProgram(program, args, { timeoutMs: 1000 * Math.ceil(seconds + 120) });
    return JSON.parse(output.toString()) as TransactionStats;
  });
}
