import type { BrokerEpoch, NodeId, PartitionEpoch } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import {
  attempted,
  committedIsr,
  expandIsr,
  type IsrState,
  learned,
  proposedIsr,
  rejected,
  shrinkIsr,
} from './isr-state.ts';

const nodes = (...ids: number[]) => ids as NodeId[];
const committed = committedIsr(nodes(1, 2), 5 as PartitionEpoch);
const member = { brokerId: 3 as NodeId, brokerEpoch: 70 as BrokerEpoch };
const expand = expandIsr(committed, [member]);
const shrink = shrinkIsr(committed, nodes(2));
const once = attempted(expand);
const twice = attempted(once);

describe('IsrState', () => {
  const table: [what: string, state: IsrState, isr: number[], maximal: number[]][] = [
    ['an addition counts for the HighWatermark at once, but not for the minimum', expand, [1, 2], [1, 2, 3]],
    ['a removal counts for nothing before it is committed', shrink, [1, 2], [1, 2]],
    ['an addition rejected at its only attempt is gone', rejected(once), [1, 2], [1, 2]],
    ['an addition rejected while another attempt is pending stays', rejected(twice), [1, 2], [1, 2, 3]],
    ['a newer partition epoch settles everything', learned(rejected(twice), nodes(1), 6 as PartitionEpoch), [1], [1]],
    ['an older one settles nothing', learned(twice, nodes(1), 5 as PartitionEpoch), [1, 2], [1, 2, 3]],
  ];
  test.each(table)('%s', (_, state, isr, maximal) => {
    expect(state.isr).toEqual(isr);
    expect(state.maximalIsr).toEqual(maximal);
  });

  test('an added replica is proposed with its reported broker epoch, and members with their registered one', () => {
    const registered = () => 90 as BrokerEpoch;
    const [one, two] = nodes(1, 2).map((brokerId) => ({ brokerId, brokerEpoch: 90 }));
    expect(proposedIsr(expand, registered)).toEqual([one, two, member]);
    expect(proposedIsr(shrink, registered)).toEqual([one]);
    const withdrawn = rejected(twice);
    expect(withdrawn.kind !== 'committed' && proposedIsr(withdrawn, registered)).toEqual([one, two]);
  });
});
