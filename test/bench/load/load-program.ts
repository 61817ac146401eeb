import type { LoadResult } from './load.ts';
import { NumberedRecords } from './numbered-records.ts';

/** The words of kafka-load.c, as a client in JavaScript needs them. */
export function readWords([action, bootstrap = '', topic = '', partitions, bytes, ...rest]: readonly string[]) {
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

/** Starts both clocks. The function tells what they show. */
export function startClocks(): () => Pick<LoadResult, 'seconds' | 'cpuSeconds'> {
  const [begin, usage] = [performance.now(), process.cpuUsage()];
  return () => {
    const { user, system } = process.cpuUsage(usage);
    return { seconds: (performance.now() - begin) / 1000, cpuSeconds: (user + system) / 1e6 };
  };
}
