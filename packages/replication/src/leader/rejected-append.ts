import type { ErrorCode, Offset, Timestamp } from '@moldau/core';
import type { LeaderAppend } from '../replica-log.ts';

export function rejectedAppend(error: ErrorCode): LeaderAppend {
  const none = -1 as Offset;
  return { error, baseOffset: none, nextOffset: none, logAppendTime: -1 as Timestamp, duplicate: false };
}
