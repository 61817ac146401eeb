import type { IoError } from '@moldau/core';

const codes = new Set(['ENOSPC', 'EDQUOT', 'EMFILE', 'ENFILE']);

/** Whether nothing is lost by the failure: the same call may succeed later. */
export function isRetriable({ code }: IoError): boolean {
  return codes.has(code);
}
