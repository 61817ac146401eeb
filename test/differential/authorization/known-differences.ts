import type { ApiName } from '@moldau/kafka-protocol';

/** For each API: patterns of the expected differences, and their reasons. */
const known: { readonly [Name in ApiName]?: readonly (readonly [difference: RegExp, reason: string])[] } = {
  addPartitionsToTxn: [
    [/^resultsByTopicV3AndBelow\[0\]\.name: /, 'the same errors, which Kafka returns in hash order'],
  ],
  offsetDelete: [
    [/^Kafka {2}errorCode=69, Moldau .*errorCode=29$/, 'when all topics are denied, Moldau does not look up the group'],
  ],
};

export function knownDifference(api: ApiName, difference: string): string | undefined {
  return known[api]?.find(([pattern]) => pattern.test(difference))?.[1];
}
