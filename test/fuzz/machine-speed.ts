import { percentile } from '../kit/statistics.ts';

const SAMPLE_INTERVAL_MS = 200;
const ENTRIES = 5000;

/**
 * Measures the machine while a node is under load, so that the node's CPU time can be checked as a ratio. It times a
 * fixed task in this process. The task uses none of Moldau's code, so a slower node does not raise its own limit.
 */
export class MachineSpeed {
  readonly #samples: number[] = [timeReferenceTask()];
  readonly #timer = setInterval(() => this.#samples.push(timeReferenceTask()), SAMPLE_INTERVAL_MS);

  /** The median CPU time of the task so far. */
  get referenceMs(): number {
    return percentile(this.#samples, 0.5);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }
}

/** Like the handling of a request, the task allocates objects, decodes strings and fills a map. */
function timeReferenceTask(): number {
  const began = process.threadCpuUsage();
  const entries = new Map<string, object>();
  for (let index = 0; index < ENTRIES; index++) {
    const name = Buffer.from(`topic-${index}`).toString();
    entries.set(name, { name, partitions: [{ index }] });
  }
  JSON.parse(JSON.stringify([...entries.values()]));
  const { user, system } = process.threadCpuUsage(began);
  return (user + system) / 1000;
}
