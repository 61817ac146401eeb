import { batchBytes, checkBatch, HEADER_BYTES, isControl } from '@moldau/records';
import { decodeVotersBatch, type QuorumVoter } from './quorum-voters.ts';

/** Finds the voters in the control batches that begin a snapshot. The snapshot may arrive in parts of any size. */
export class SnapshotHead {
  /** The bytes of the incomplete batch, or undefined after the last leading control batch. */
  #pending: Buffer | undefined = Buffer.alloc(0);
  #voters: QuorumVoter[] | undefined;

  /** Undefined for the snapshot of a static quorum. */
  get voters(): readonly QuorumVoter[] | undefined {
    return this.#voters;
  }

  add(part: Buffer): void {
    if (this.#pending === undefined) return;
    let rest = Buffer.concat([this.#pending, part]);
    this.#pending = undefined;
    while (rest.length >= HEADER_BYTES) {
      if (!isControl(rest)) return;
      if (rest.length < batchBytes(rest, 0)) break;
      if (checkBatch(rest, 0, rest.length) !== undefined) return; // The loader reports a corrupt snapshot.
      this.#voters ??= decodeVotersBatch(rest);
      rest = rest.subarray(batchBytes(rest, 0));
    }
    this.#pending = rest;
  }
}
