import { batchBytes } from '@moldau/records';

/** The batches of a fetch response or of an object, which must all be whole. */
export function splitBatches(records: Buffer = Buffer.alloc(0)): Buffer[] {
  const batches: Buffer[] = [];
  for (let at = 0; at < records.length; at += batchBytes(records, at))
    batches.push(records.subarray(at, at + batchBytes(records, at)));
  return batches;
}
