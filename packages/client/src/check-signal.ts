import { invalidConfig } from '@moldau/core';

export function isSignal(given: unknown): given is AbortSignal {
  return typeof (given as AbortSignal | null | undefined)?.addEventListener === 'function';
}

/** Throws INVALID_CONFIG if the `signal` option of this call is not a signal, or a signal stands in for the options. */
export function checkSignal(options: { readonly signal?: AbortSignal | undefined }, call: string): void {
  if (options.signal !== undefined && !isSignal(options.signal))
    throw invalidConfig(`the \`signal\` of ${call}`, 'pass an AbortSignal');
  if (isSignal(options)) throw invalidConfig(`an AbortSignal as the options of ${call}`, 'write { signal }');
}
