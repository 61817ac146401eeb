import { minOf, pushAll } from '@moldau/core';
import {
  baseOffset,
  batchBytes,
  decodeControlRecord,
  isControl,
  isTransactional,
  producerEpochOf,
  producerIdOf,
} from '@moldau/records';

/** The batches that a producer has written since its last marker. */
interface Open {
  readonly epoch: number;
  readonly batches: number[];
}

export interface LoggedTransactions {
  /** The byte positions of the batches that a read_committed consumer sees, in log order. */
  readonly counted: readonly number[];
  /** The first offset of the oldest open transaction. */
  readonly openSince: number | undefined;
  /** Describes a record or marker whose producer epoch does not match its transaction. */
  readonly problem: string | undefined;
}

/**
 * Parses the transactions of a log without using broker or client code. `hasOwnEpoch` returns whether the batch at a
 * byte position belongs to a transaction of version 2 (KIP-890), whose marker bumps the producer epoch, or undefined if
 * the version is unknown.
 */
export function readTransactions(log: Buffer, hasOwnEpoch: (at: number) => boolean | undefined): LoggedTransactions {
  const open = new Map<number, Open>();
  const counted: number[] = [];
  let problem: string | undefined;
  for (let at = 0; at < log.length; at += batchBytes(log, at)) {
    if (!isTransactional(log, at)) {
      counted.push(at);
      continue;
    }
    const [id, epoch] = [producerIdOf(log, at), producerEpochOf(log, at)];
    const begun = open.get(id);
    const location = `at offset ${baseOffset(log, at)} of producer ${id}`;
    if (!isControl(log, at)) {
      if (begun !== undefined && begun.epoch !== epoch)
        problem ??= `a record ${location} has epoch ${epoch}, in an open transaction of epoch ${begun.epoch}`;
      open.set(id, { epoch, batches: [...(begun?.batches ?? []), at] });
      continue;
    }
    open.delete(id);
    if (begun === undefined) continue;
    const isCommit = decodeControlRecord(log.subarray(at, at + batchBytes(log, at)))?.type === 'commit';
    const rise = epoch - begun.epoch;
    const isVersion2 = hasOwnEpoch(begun.batches[0]!) ?? rise === 1;
    const isItsOwn = isVersion2 ? rise === 1 : rise === 0 || (rise === 1 && !isCommit);
    if (!isItsOwn)
      problem ??= `a marker ${location} has epoch ${epoch}, and ends a transaction of epoch ${begun.epoch}`;
    if (isCommit) pushAll(counted, begun.batches);
  }
  const first = minOf(Array.from(open.values(), ({ batches }) => batches[0]!));
  const openSince = open.size === 0 ? undefined : baseOffset(log, first);
  return { counted: counted.sort((a, b) => a - b), openSince, problem };
}
