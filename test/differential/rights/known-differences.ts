import type { ApiName } from '../../../packages/kafka-protocol/src/index.ts';

const STRANGER_FIRST = [
  /^Kafka \S+ errorCode=3, Moldau \S+ errorCode=(?:22|49|69)$/,
  'both allow it; of an unknown topic and an unknown member or producer Kafka names the first, Moldau the second',
] as const;

/** By API: how the answers differ, and why that is meant. */
const known: { readonly [Name in ApiName]?: readonly (readonly [difference: RegExp, reason: string])[] } = {
  addPartitionsToTxn: [
    [/^resultsByTopicV3AndBelow\[0\]\.name: /, 'the same errors, which Kafka has in the order of a hash table'],
  ],
  offsetCommit: [STRANGER_FIRST],
  txnOffsetCommit: [STRANGER_FIRST],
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
