// Workers in processes of their own, for the scenarios that kill them.
import { ChildProgram } from '../programs/child-program.ts';
import { shareWorkers } from './share-workers.ts';

export interface Delivery {
  readonly value: string;
  readonly attempt: number;
}

/** How to run a worker of one client on the queue and topic of the same name, and how to read its output. */
export interface WorkerKind {
  readonly name: string;
  /** A value that the worker never finishes. */
  readonly hanging: string;
  start(bootstrap: string, queue: string): ChildProgram;
  /** The delivery that a line announces, if it does. */
  deliveryIn(line: string): Delivery | undefined;
  /** The value whose work has ended with this line, if there is one. */
  finishedIn(line: string): string | undefined;
}

const SDK_WORKER = new URL('worker.ts', import.meta.url);

export function sdkWorker(concurrency: number, jobMs = 0): WorkerKind {
  return {
    name: 'SDK',
    hanging: 'hang',
    start: (bootstrap, queue) => new ChildProgram(SDK_WORKER, bootstrap, queue, `${concurrency}`, `${jobMs}`),
    deliveryIn: (line) => deliveryOf(/^start (\S+) (\d+)$/.exec(line)),
    finishedIn: (line) => /^done (\S+)$/.exec(line)?.[1],
  };
}

/** Installs the share consumers of Java, librdkafka and franz-go. */
export function kafkaWorkers(): Promise<WorkerKind[]> {
  const deliveryIn = (line: string) => deliveryOf(/^(-?\d+) (\d+)$/.exec(line));
  return Promise.all(
    Object.entries(shareWorkers).map(async ([name, install]): Promise<WorkerKind> => {
      const command = await install();
      return {
        name,
        hanging: '-1',
        start: (bootstrap, queue) => new ChildProgram(command, bootstrap, queue, queue),
        deliveryIn,
        finishedIn: (line) => deliveryIn(line)?.value,
      };
    }),
  );
}

function deliveryOf(match: RegExpExecArray | null): Delivery | undefined {
  return match === null ? undefined : { value: match[1]!, attempt: Number(match[2]) };
}
