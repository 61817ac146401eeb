// KT6. Each case names what differs from three listed brokers that all report a new id, none of them as a witness.
import { ZERO_UUID } from '@moldau/core';
import { expect, test } from 'vitest';
import { topicId } from './testing/scripted-transport.ts';
import { type Ballot, type Report, type Verdict, vote } from './topic-vote.ts';

const [FORMER, CURRENT, NEW, OTHER, ABSENT] = [topicId(1), topicId(2), topicId(3), topicId(4), ZERO_UUID];
const broker = (id: Report['id']): Report => ({ id, isWitness: false });
const witness = (id: Report['id']): Report => ({ id, isWitness: true });

const usual: Ballot = {
  currentId: CURRENT,
  formerIds: new Set([FORMER]),
  witnessedId: undefined,
  reports: [NEW, NEW, NEW].map(broker),
  haveAllResponded: true,
  hasOpenWitness: false,
  unlistedIds: [],
};
const oneIsDown = { haveAllResponded: false } as const;
const hasUnlisted = { unlistedIds: 'not-queried' } as const;
const isDeleted = { currentId: ABSENT } as const;

test.each<[Verdict, string, Partial<Ballot>]>([
  // The brokers that respond must agree on a change.
  ['accept', 'all report a new id', {}],
  ['accept', 'all lack the topic', { reports: [ABSENT, ABSENT].map(broker) }],
  ['keep', 'no broker responds', { reports: [], witnessedId: NEW }],
  ['keep', 'all report the current id after all', { reports: [CURRENT, CURRENT].map(witness) }],
  ['keep', 'one still has the current id', { reports: [witness(NEW), witness(NEW), broker(CURRENT)] }],
  ['keep', 'one has a third id', { reports: [witness(NEW), broker(OTHER)] }],
  ['keep', 'one has an error', { reports: [witness(ABSENT), broker(undefined)] }],
  ['keep', 'all have an error', { reports: [undefined, undefined].map(witness) }],

  // Only a witness makes up for a listed broker that does not respond.
  ['keep', 'a broker is down', oneIsDown],
  ['accept', 'a broker is down, and a witness responds', { ...oneIsDown, reports: [broker(NEW), witness(NEW)] }],
  ['accept', 'a broker is down, and a witness began the dispute', { ...oneIsDown, witnessedId: NEW }],
  ['keep', 'a broker is down, and that witness had a third id', { ...oneIsDown, witnessedId: OTHER }],
  ['keep', 'a broker is down, and a stream occupies the witness', { ...oneIsDown, hasOpenWitness: true }],

  // A former id returns only if the current one came from a lagging broker, which a witness of it proves.
  ['keep', 'all report a former id', { reports: [FORMER, FORMER].map(broker), hasOpenWitness: true }],
  ['accept', 'a witness reports a former id', { reports: [witness(FORMER), broker(FORMER)] }],
  ['keep', 'a witness of the deletion reports a former id', { ...isDeleted, reports: [witness(FORMER)] }],

  // Unlisted brokers count only if a topic would be lost without any witness.
  ['query-unlisted', 'there are unlisted brokers', hasUnlisted],
  ['keep', 'there are unlisted brokers, and a listed one is down', { ...hasUnlisted, ...oneIsDown }],
  ['accept', 'there are unlisted brokers, and a witness responds', { ...hasUnlisted, reports: [witness(NEW)] }],
  ['accept', 'there are unlisted brokers, and a stream occupies the witness', { ...hasUnlisted, hasOpenWitness: true }],
  ['accept', 'there are unlisted brokers, and the topic was deleted', { ...hasUnlisted, ...isDeleted }],
  ['accept', 'fewer unlisted brokers have the current id', { unlistedIds: [CURRENT, CURRENT] }],
  ['keep', 'as many unlisted brokers have the current id', { unlistedIds: [CURRENT, CURRENT, CURRENT] }],
  ['accept', 'the unlisted brokers have other ids', { unlistedIds: [FORMER, ABSENT, OTHER] }],

  // The limits: these verdicts are wrong, but the ballots are also those of situations in which they are right.
  ['keep', 'one fenced broker contradicts the only live one', { reports: [broker(NEW)], unlistedIds: [CURRENT] }],
  [
    'accept',
    'two lagging brokers outnumber the live one',
    { reports: [OTHER, OTHER].map(broker), unlistedIds: [CURRENT] },
  ],
])('the verdict is %s if %s', (verdict, _, differences) => {
  expect(vote({ ...usual, ...differences })).toBe(verdict);
});
