import type { ReplicasDescription } from '@moldau/client';
import { formatByteSize, formatDuration } from '@moldau/operations';

export const REMOTE_HEADINGS = ['local start', 'remote end', 'local size', 'remote size', 'upload lag'] as const;

/** Returns one partition's cells for REMOTE_HEADINGS. The local values are the leader's. */
export function remoteColumns(state: ReplicasDescription | undefined): readonly (string | number)[] {
  if (state?.remote === undefined) return REMOTE_HEADINGS.map(() => '');
  const { localStartOffset, endOffset, bytes, lagBytes, lagMs } = state.remote;
  const lag = lagBytes === 0 ? '-' : `${formatByteSize(lagBytes)} for ${formatDuration(lagMs)}`;
  return [localStartOffset, endOffset, formatByteSize(state.bytes), formatByteSize(bytes), lag];
}
