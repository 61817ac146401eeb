import type { Mutant } from './mutant.ts';

const produce = 'kafka-transport/src/produce-stream.ts';
const vote = 'kafka-transport/src/topic-vote.ts';

/** Bugs of the SDK over Kafka's protocol. */
export const kafkaTransportMutants: readonly Mutant[] = [
  {
    id: 540,
    name: 'a Produce request to Kafka has several batches of one partition',
    profile: 'kafka-transport',
    edits: [
      {
        file: 'kafka-transport/src/distinct-rounds.ts',
        from: 'counts.set(key, round + 1);',
        to: 'counts.set(key, round);',
      },
    ],
  },
  {
    id: 541,
    name: "the results of Kafka's Produce response are matched by position",
    profile: 'kafka-transport',
    edits: [
      {
        file: produce,
        from: 'const result = results.get(batch.index);',
        to: 'const result = partitionResponses[topics.get(hasIds ? topicId : name).indexOf(batch)];',
      },
    ],
  },
  {
    id: 542,
    name: 'a connection to Kafka that breaks counts as proof that nothing was written',
    edits: [
      {
        file: 'kafka-transport/src/local-stream.ts',
        from: "{ kind: 'unavailable', message }",
        to: "{ kind: 'unreachable', message }",
      },
    ],
    test: 'kafka-transport/src/produce-stream.test.ts',
  },
  {
    id: 543,
    name: 'a changed topic id is believed although the brokers disagree',
    edits: [{ file: vote, from: ' || !isUnanimous', to: '' }],
    test: 'kafka-transport/src/known-topics.test.ts',
  },
  {
    id: 544,
    name: 'a changed topic id is believed although only a lagging broker is reachable',
    edits: [{ file: vote, from: "if (!isNewer) return 'keep';", to: '' }],
    test: 'kafka-transport/src/known-topics.test.ts',
  },
  {
    id: 545,
    name: 'a member whose commit may still arrive at Kafka commits in a transaction',
    test: 'kafka-transport/src/group/member-stream.test.ts',
    edits: [
      {
        file: 'kafka-transport/src/group/member.ts',
        from: 'this.#hasUnknownCommit = true;',
        to: 'this.#hasUnknownCommit = false;',
      },
    ],
  },
];
