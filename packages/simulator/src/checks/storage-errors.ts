import { Errors } from '@moldau/core';
import type { Partition } from '@moldau/replication';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';

export const STORAGE_ERROR_CHECK = 'B3 pressure is no storage error';
/** A deletion or a shutdown has ended the log. */
const GONE = /^the log is (deleted|closed)$/;

/**
 * B3: a log rejects an append with KAFKA_STORAGE_ERROR only if its disk has failed or lacked space or descriptors while
 * this process ran. `report` gets each other rejection.
 */
export function observeStorageErrors(
  log: Partition['log'],
  machine: SimulatedMachine,
  report: (what: string) => void,
): void {
  const { startedAt } = machine;
  const check = <Result extends { readonly error: number; readonly message?: string | undefined }>(result: Result) => {
    const isRejected = result.error === Errors.KAFKA_STORAGE_ERROR && !GONE.test(result.message ?? '');
    if (isRejected && machine.disk.faultyUntil < startedAt)
      report(`${machine.name} rejects an append although its disk has only been slow: ${result.message}`);
    return result;
  };
  const [asLeader, asFollower] = [log.appendAsLeader.bind(log), log.appendAsFollower.bind(log)];
  log.appendAsLeader = (...append) => check(asLeader(...append));
  log.appendAsFollower = (...append) => check(asFollower(...append));
}
