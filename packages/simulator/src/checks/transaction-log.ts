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

/** What a producer has written since its last marker. */
interface Open {
  readonly epoch: number;
  readonly batches: number[];
}

export interface LoggedTransactions {
  /** Where the batches begin that count for who reads committed records only; in their order. */
  readonly counted: readonly number[];
  /** Offset of the first record that no marker has decided upon. */
  readonly openSince: number | undefined;
  /** Records of one transaction that another one ends. */
  readonly wrong: string | undefined;
}

/**
 * What the bytes of a log say of its transactions, read without the code that a broker or a client has for it. `hasOwnEpoch`:
 * whether the transaction of the batch there has an epoch for itself. Then its marker has the next one (KIP-890); undefined
 * where nobody knows.
 */
export function readTransactions(log: Buffer, hasOwnEpoch: (at: number) => boolean | undefined): LoggedTransactions {
  const open = new Map<number, Open>();
  const counted: number[] = [];
  let wrong: string | undefined;
  for (let at = 0; at < log.length; at += batchBytes(log, at)) {
    if (!isTransactional(log, at)) {
      counted.push(at);
      continue;
    }
    const [id, epoch] = [producerIdOf(log, at), producerEpochOf(log, at)];
    const begun = open.get(id);
    const place = `at offset ${baseOffset(log, at)} of producer ${id}`;
    if (!isControl(log, at)) {
      if (begun !== undefined && begun.epoch !== epoch)
        wrong ??= `a record ${place} has epoch ${epoch}, in an open transaction of epoch ${begun.epoch}`;
      open.set(id, { epoch, batches: [...(begun?.batches ?? []), at] });
      continue;
    }
    open.delete(id);
    if (begun === undefined) continue;
    const isCommit = decodeControlRecord(log.subarray(at, at + batchBytes(log, at)))?.type === 'commit';
    const rise = epoch - begun.epoch;
    const isOfToday = hasOwnEpoch(begun.batches[0]!) ?? rise === 1;
    const isItsOwn = isOfToday ? rise === 1 : rise === 0 || (rise === 1 && !isCommit);
    if (!isItsOwn) wrong ??= `a marker ${place} has epoch ${epoch}, and ends a transaction of epoch ${begun.epoch}`;
    if (isCommit) pushAll(counted, begun.batches);
  }
  const first = minOf(Array.from(open.values(), ({ batches }) => batches[0]!));
  const openSince = open.size === 0 ? undefined : baseOffset(log, first);
  return { counted: counted.sort((a, b) => a - b), openSince, wrong };
}
