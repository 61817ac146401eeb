import { idsOf, wordsOf } from './lists.ts';

/** A topic with some or all of its partitions. */
export interface NamedPartitions {
  readonly topic: string;
  /** Distinct numbers, or undefined for all partitions. */
  readonly partitions: readonly number[] | undefined;
}

/**
 * Parses a list of topics and partitions, such as `web`, `web:0,1` or `web:0-3,mail`. A word such as `web-0` is a valid
 * topic name too, so `dashed` says which of the two the caller expects. Returns undefined for an empty or malformed list.
 */
export function partitionsOf(text: string, dashed: 'topic' | 'partition'): NamedPartitions[] | undefined {
  const entries: { readonly topic: string; readonly numbers: string[] | undefined }[] = [];
  let open: string[] | undefined;
  for (const word of wordsOf(text)) {
    if (open !== undefined && /^\d+(?:-\d+)?$/.test(word)) {
      open.push(word);
      continue;
    }
    const [, topic, first] = /^([^:]+)(?::(.*))?$/.exec(word) ?? [];
    if (topic === undefined) return undefined;
    open = first === undefined ? undefined : [first];
    const [, before, number] = (dashed === 'partition' && open === undefined && /^(.+)-(\d+)$/.exec(word)) || [];
    entries.push(before === undefined ? { topic, numbers: open } : { topic: before, numbers: [number!] });
  }
  const named: NamedPartitions[] = [];
  for (const { topic, numbers } of entries) {
    const ids = numbers && idsOf(numbers);
    if (numbers !== undefined && ids === undefined) return undefined;
    named.push({ topic, partitions: ids && [...new Set(ids)] });
  }
  return named.length === 0 ? undefined : named;
}
