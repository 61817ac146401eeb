// Some Kafka clients commit a leader epoch that is too low, which would look like a truncation of the log. The SDK's is
// exact, and Kafka has no field that says so. The transport therefore marks the SDK's commits in their metadata.

interface Commit {
  readonly committedOffset: number;
  readonly committedLeaderEpoch?: number | undefined;
  readonly committedMetadata?: string | null | undefined;
}

const MARK = /^moldau-epoch:\d+@\d+$/;

/** A mark repeats the epoch and the offset, so it is void if another client commits it with other ones. */
function markOf(leaderEpoch: number, offset: number): string {
  return `moldau-epoch:${leaderEpoch}@${offset}`;
}

/** A commit with metadata of its own stays as it is, because the readers of that metadata expect nothing else in it. */
export function needsMark({ committedLeaderEpoch = -1, committedMetadata }: Commit): boolean {
  return committedLeaderEpoch >= 0 && !committedMetadata;
}

export function marked<Partition extends Commit>(commit: Partition): Partition {
  if (!needsMark(commit)) return commit;
  return { ...commit, committedMetadata: markOf(commit.committedLeaderEpoch!, commit.committedOffset) };
}

export function hasExactEpoch(stored: { offset: number; leaderEpoch: number; metadata: string }): boolean {
  return stored.metadata === markOf(stored.leaderEpoch, stored.offset);
}

/** Returns a stored offset as the SDK has committed it. */
export function unmarked<Stored extends { readonly metadata: string }>(stored: Stored): Stored {
  return MARK.test(stored.metadata) ? { ...stored, metadata: '' } : stored;
}
