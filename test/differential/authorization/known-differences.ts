import type { ApiName } from '@moldau/kafka-protocol';

/** For each API: patterns of the expected differences, and their reasons. */
const known: { readonly [Name in ApiName]?: readonly (readonly [difference: RegExp, reason: string])[] } = {
  addPartitionsToTxn: [
    [/^resultsByTopicV3AndBelow\[0\]\.name: /, 'the same errors, which Kafka has in the order of a hash table'],
  ],
  offsetDelete: [
    [
      /^Kafka {2}errorCode=69, Moldau .*errorCode=29$/,
      'when all topics are refused, Moldau does not look for the group',
    ],
  ],
};

export function knownDifference(api: ApiName, difference: string): string | undefined {
  return known[api]?.find(([pattern]) => pattern.test(difference))?.[1];
}
