import type { LoadResult } from './load.ts';
import { NumberedRecords } from './numbered-records.ts';

/** Parses the arguments of kafka-load.c for a JavaScript client. */
export function parseArguments([action, bootstrap = '', topic = '', partitions, bytes, ...rest]: readonly string[]) {
  const [amount = 0, rate = 0] = rest.filter((word) => !word.includes('=')).map(Number);
  const settings = rest.filter((word) => word.includes('=')).map((word) => word.split('=') as [string, string]);
  const records = new NumberedRecords(Number(partitions), Number(bytes));
  return {
    action,
    bootstrap,
    topic,
    partitions: Number(partitions),
    bytes: Number(bytes),
    records,
    amount,
    rate,
    settings,
  };
}

/** Returns a function that gives the wall-clock and CPU time since this call. */
export function startClocks(): () => Pick<LoadResult, 'seconds' | 'cpuSeconds'> {
  const [begin, usage] = [performance.now(), process.cpuUsage()];
  return () => {
    const { user, system } = process.cpuUsage(usage);
    return { seconds: (performance.now() - begin) / 1000, cpuSeconds: (user + system) / 1e6 };
  };
}
