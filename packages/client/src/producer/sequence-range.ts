/** Sequence numbers wrap around at this value. */
const SEQUENCES = 2 ** 31;

/** The sequence numbers of one batch. */
export interface SequenceRange {
  readonly first: number;
  readonly length: number;
}

/** The sequence number that follows the range. */
export function endOf({ first, length }: SequenceRange): number {
  return (first + length) % SEQUENCES;
}

/** The first sequence numbers of those ranges that lead up to `sequence` without a gap, in order. */
export function startsBefore(sequence: number, ranges: readonly SequenceRange[]): number[] {
  const previous = ranges.find((range) => endOf(range) === sequence);
  return previous === undefined ? [] : [...startsBefore(previous.first, ranges), previous.first];
}
