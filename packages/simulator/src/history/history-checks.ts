import type { HistoryCheck } from './client-history.ts';
import { NothingLost } from './nothing-lost.ts';
import { OneOffsetPerValue } from './one-offset-per-value.ts';
import { OneValuePerOffset } from './one-value-per-offset.ts';
import { OnlyCommitted } from './only-committed.ts';
import { RejectedIsNeverRead } from './rejected-is-never-read.ts';
import { SendOrder } from './send-order.ts';
import { SequentialReads } from './sequential-reads.ts';

/** Creates the checks for one client history. */
export function historyChecks(): HistoryCheck[] {
  return [
    new OneValuePerOffset(),
    new OneOffsetPerValue(),
    new NothingLost(),
    new SendOrder(),
    new OnlyCommitted(),
    new RejectedIsNeverRead(),
    new SequentialReads(),
  ];
}
