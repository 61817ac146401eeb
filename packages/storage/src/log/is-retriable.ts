import type { IoError } from '@moldau/core';

const codes = new Set(['ENOSPC', 'EDQUOT', 'EMFILE', 'ENFILE']);

/** Whether the error (a full disk, or too many open files) loses no data, so that the same call may succeed later. */
export function isRetriable({ code }: IoError): boolean {
  return codes.has(code);
}
