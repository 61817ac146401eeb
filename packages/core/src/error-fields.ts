import type { LogFields } from './ports.ts';

/** The fields to log for something thrown. Spreading an Error loses its message, which is not enumerable. */
export function errorFields(thrown: unknown): LogFields {
  if (typeof thrown !== 'object' || thrown === null) return { message: String(thrown) };
  return thrown instanceof Error ? { ...thrown, message: thrown.message } : { ...thrown };
}
