import type { IoError } from '@moldau/core';

const codes = new Set(['ENOSPC', 'EDQUOT', 'EMFILE', 'ENFILE']);

/** Whether the error (a full disk, or too many open files) loses no data, so that the same call may succeed later. */
export function isRetriable({ code }: IoError): boolean {
  return codes.has(code);
}

/** For work that may be left undone, such as on a full disk. Throws any other error again. */
export function ignoreRetriable(error: IoError): undefined {
  if (!isRetriable(error)) throw error;
}
