import type { SchemaTask, SchemaTaskResult } from '@moldau/registry';
import { runWithin, send, serveNode, TIMED_OUT } from '../worker/in-worker.ts';

export interface Attempt {
  readonly task: SchemaTask;
  readonly timeoutMs: number;
}

/** An attempt that has timed out reports the CPU time that it received. */
export type AttemptResult = SchemaTaskResult | { readonly cpuMs: number };

/** The worker's side of `schemaWorker`. */
export function serveSchemaTasks(run: (task: SchemaTask) => SchemaTaskResult): void {
  serveNode(({ task, timeoutMs }: Attempt) => {
    try {
      const before = process.cpuUsage();
      const output = runWithin(timeoutMs, () => run(task));
      if (output !== TIMED_OUT) return send({ kind: 'done', output });
      const { user, system } = process.cpuUsage(before);
      // The timeout skips `finally` blocks, so it may leave a parser's caches inconsistent.
      send({ kind: 'done', output: { cpuMs: (user + system) / 1000 } satisfies AttemptResult, mustEnd: true });
    } catch (error) {
      send({ kind: 'failed', stack: (error as Error).stack ?? String(error) });
    }
  });
}
