/** A leader's stream, as far as credit concerns it. */
export interface Creditor {
  /** The number of records that the broker may still deliver. */
  readonly credit: number;
  /** Whether the broker has a backlog, and so will use its credit at once. */
  readonly more: boolean;
}

/**
 * Returns the credit that each stream should have, when the worker has `free` slots.
 *
 * A broker with a backlog gets only real slots, so that nothing it delivers must be returned. Every other broker keeps a
 * credit of at least one, because the next record may arrive at any of them. `turn` rotates the slots that do not
 * divide evenly, so that a worker with one slot serves all backlogs.
 */
export function divideCredit(streams: readonly Creditor[], free: number, turn: number): number[] {
  const busy = streams.filter(({ more }) => more);
  const idleShare = busy.length > 0 ? 1 : Math.max(Math.floor(free / streams.length), 1);
  const spare = Math.max(free - busy.reduce((sum, { credit }) => sum + credit, 0), 0);
  return streams.map((stream) => {
    const { credit, more } = stream;
    if (more) {
      const place = (busy.indexOf(stream) + turn) % busy.length;
      return credit + Math.floor(spare / busy.length) + (place < spare % busy.length ? 1 : 0);
    }
    if (free <= 0) return Math.min(credit, 1);
    // A small rise is not worth a message.
    return credit < idleShare && credit * 2 > idleShare ? credit : idleShare;
  });
}
