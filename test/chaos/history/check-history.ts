import type { Anomaly } from './anomaly.ts';
import { checkCommittedOffsets, checkFinalRead, checkGroups, checkPolls } from './check-consumers.ts';
import { checkOffsets, checkReads, checkTransactions, checkWrites } from './check-records.ts';
import type { IndexedHistory } from './indexed-history.ts';

const checks = [
  checkWrites,
  checkTransactions,
  checkOffsets,
  checkReads,
  checkPolls,
  checkFinalRead,
  checkCommittedOffsets,
  checkGroups,
];

/** Finds anomalies from the clients' events alone. Each check makes one pass; only the offset requests are sorted. */
export function checkHistory(history: IndexedHistory): Anomaly[] {
  return checks.flatMap((check) => [...check(history)]);
}
