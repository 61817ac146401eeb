// What the programs of all worker processes use.
import { Script } from 'node:vm';
import type { FromWorker } from './worker-messages.ts';

export const TIMED_OUT = Symbol('timed out');

const script = new Script('workOfMoldau()');

export function serveNode<Message>(onMessage: (message: Message) => void): void {
  process.on('disconnect', () => process.exit());
  process.on('message', (message) => onMessage(message as Message));
  send({ kind: 'alive' });
}

export function send(message: FromWorker): void {
  process.send?.(message);
}

/**
 * Runs `work` under V8's timeout, which interrupts even a regular expression. The worker enforces the limit itself, so
 * it cannot run forever after the node that started it has died.
 */
export function runWithin<Result>(timeout: number, work: () => Result): Result | typeof TIMED_OUT {
  try {
    Reflect.set(globalThis, 'workOfMoldau', work);
    return script.runInThisContext({ timeout, displayErrors: false }) as Result;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return TIMED_OUT;
    throw error;
  } finally {
    Reflect.set(globalThis, 'workOfMoldau', undefined);
  }
}
