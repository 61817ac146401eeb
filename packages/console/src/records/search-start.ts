import { keywordOf, logEdgeOf } from '@moldau/core';
import { invalidRequest, timeOf } from '@moldau/operations';

/** Where a search begins. */
export type Start =
  | { readonly kind: 'newest' | 'beginning' | 'end' }
  | { readonly kind: 'offset'; readonly offset: number }
  | { readonly kind: 'time'; readonly timestamp: number }
  /**
   * Continues an earlier search, per partition: forward from the `at` offsets, or backward from the `before` offsets.
   */
  | { readonly kind: 'at' | 'before'; readonly offsets: ReadonlyMap<number, number> };

/** Parses a time from a request. Throws an HttpError if it is invalid. */
export function readTime(name: string, text: string, now: number): number {
  try {
    return timeOf(text, now);
  } catch (error) {
    throw invalidRequest(`${name} ${text.slice(0, 100)}: invalid time`, (error as Error).message);
  }
}

/** Parses the `from` parameter. Throws an HttpError if it is invalid. */
export function readStart(text: string, now: number): Start {
  const edge = keywordOf(text, ['newest']) ?? logEdgeOf(text);
  if (edge !== undefined) return { kind: edge };
  const [, kind, rest = ''] = /^(\w+):(.*)$/s.exec(text) ?? [];
  if (kind === 'time') return { kind, timestamp: readTime('from', rest, now) };
  if (kind === 'offset' && /^\d{1,15}$/.test(rest)) return { kind, offset: Number(rest) };
  const pairs = rest.split(',').map((pair) => /^(\d{1,9})=(\d{1,15})$/.exec(pair));
  if ((kind === 'at' || kind === 'before') && pairs.every((pair) => pair !== null))
    return { kind, offsets: new Map(pairs.map(([, partition, offset]) => [Number(partition), Number(offset)])) };
  const forms =
    'give newest, beginning, end, offset:7, time:2026-01-31T12:00Z, or the next value of an earlier response';
  throw invalidRequest(`from=${text.slice(0, 100)}: unknown start position`, forms);
}

export function startText(
  kind: 'at' | 'before',
  offsets: Iterable<readonly [partition: number, offset: number]>,
): string {
  return `${kind}:${Array.from(offsets, (pair) => pair.join('=')).join()}`;
}
