import type { ApiName } from '@moldau/kafka-protocol';

const ALL_TOPICS_DENIED = [
  /^Kafka {2}errorCode=69, Moldau .*errorCode=29$/,
  'when all topics are denied, Moldau does not look up the group',
] as const;

/** For each API: patterns of the expected differences, and their reasons. */
const known: { readonly [Name in ApiName]?: readonly (readonly [difference: RegExp, reason: string])[] } = {
  addPartitionsToTxn: [
    [/^resultsByTopicV3AndBelow\[0\]\.name: /, 'the same errors, which Kafka returns in hash order'],
  ],
  offsetDelete: [ALL_TOPICS_DENIED],
  alterShareGroupOffsets: [ALL_TOPICS_DENIED],
  deleteShareGroupOffsets: [ALL_TOPICS_DENIED],
  removeRaftVoter: [
    [/^Kafka {2}errorCode=35, Moldau {2}errorCode=127$/, "both allow it, but this Kafka's quorum is static"],
  ],
};

export function knownDifference(api: ApiName, difference: string): string | undefined {
  return known[api]?.find(([pattern]) => pattern.test(difference))?.[1];
}
