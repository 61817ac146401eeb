import type { ClusterDescription } from '@moldau/client';
import { expect, test } from 'vitest';
import { type ClusterHealth as Found, findingsOf as findAll, findingLine } from './findings.ts';
import { PartitionSurvey } from './partition-survey.ts';

type Topic = ClusterDescription['topics'][number];

type ClusterHealth = Omit<Found, 'survey'> & { readonly topics: readonly Topic[]; readonly minInSync?: number };

function findingsOf({ topics, minInSync = 1, ...health }: ClusterHealth): string[] {
  const survey = new PartitionSurvey(health.brokers);
  for (const { name, partitions } of topics) for (const partition of partitions) survey.add(name, partition, minInSync);
  return findAll({ ...health, survey }).map(findingLine);
}

const broker = { id: 1, host: 'h', port: 1, rack: '', state: 'active', epoch: 1 };
const disk = { broker: 1, path: '/data', totalBytes: 67_100_000, usableBytes: 60_000_000, error: undefined };
const healthy: ClusterHealth = { hasController: true, brokers: [broker], lost: [], topics: [], disks: [disk] };

function topic(partitions: number, state: object): Topic {
  const healthy = { leader: 1, replicas: [1, 2], isr: [1, 2], adding: [], removing: [] };
  const all = Array.from({ length: partitions }, (_, partition) => ({ partition, ...healthy, ...state }));
  return { name: 'web', partitions: all } as unknown as Topic;
}

test('a healthy cluster has no findings', () => {
  expect(findingsOf({ ...healthy, topics: [topic(3, {})] })).toEqual([]);
});

test('reports a broker whose advertised address is unreachable', () => {
  const [finding] = findingsOf({ ...healthy, lost: [{ id: 1, address: 'kafka:9092', reason: 'ENOTFOUND' }] });
  expect(finding).toMatch(/^broker 1 advertises kafka:9092, .* \(ENOTFOUND\): set its advertised.listeners/);
});

test('reports a full disk although its reserve is still free', () => {
  const [finding] = findingsOf({ ...healthy, disks: [{ ...disk, usableBytes: 3_800_000 }] });
  expect(finding).toMatch(/^the disk of broker 1 is full, 3.8 MB of 67.1 MB left for \/data: free disk space/);
  expect(findingsOf({ ...healthy, disks: [{ ...disk, totalBytes: -1, usableBytes: -1 }] })).toEqual([]);
  expect(findingsOf({ ...healthy, disks: [{ ...disk, totalBytes: 5e12, usableBytes: 1e11 }] })).toEqual([]);
});

test('names a few affected partitions and counts the rest', () => {
  const [leaderless] = findingsOf({ ...healthy, topics: [topic(3340, { leader: -1 })] });
  expect(leaderless).toMatch(
    /^partitions without a leader: web-0, web-1, web-2, web-3, web-4 and 3335 more: start the brokers/,
  );
  const [underReplicated] = findingsOf({ ...healthy, topics: [topic(2, { isr: [1] })] });
  expect(underReplicated).toMatch(/^under-replicated partitions: web-0, web-1: /);
});

test('names the unclean election only if all brokers of a leaderless partition run', () => {
  const advice = (health: Partial<ClusterHealth>) =>
    findingsOf({ ...healthy, topics: [topic(1, { leader: -1, replicas: [1], isr: [] })], ...health }).join();
  expect(advice({})).toContain('moldau elect-leaders web --unclean');
  expect(advice({ brokers: [{ ...broker, state: 'fenced' }] })).not.toContain('--unclean');
  expect(advice({ hasController: false })).not.toContain('--unclean');
});

test('reports two replicas in one rack while an active broker is in an unused rack', () => {
  const racks = (...names: string[]) => names.map((rack, index) => ({ ...broker, id: index + 1, rack }));
  const of = (brokers: ClusterHealth['brokers'], state = {}) =>
    findingsOf({ ...healthy, brokers, topics: [topic(1, state)] });
  expect(of(racks('a', 'a', 'b'))).toEqual([expect.stringMatching(/^two replicas in one rack .*: web-0: run moldau/)]);
  expect(of(racks('a', 'a', ''))).toHaveLength(1);
  for (const apart of [racks('a', 'b', 'a'), racks('a', 'a', 'a'), racks('', '', 'a')]) expect(of(apart)).toEqual([]);
  expect(of([...racks('a', 'a'), { ...broker, id: 3, rack: 'b', state: 'fenced' }])).toEqual([
    expect.stringMatching(/^broker 3 is fenced/),
  ]);
  expect(of(racks('a', 'a', 'b', 'c'), { replicas: [1, 3, 2], isr: [1, 3, 2], removing: [2] })).toEqual([]);
});

test('reports partitions below min.insync.replicas before any warning', () => {
  expect(findingsOf({ ...healthy, topics: [topic(1, { isr: [1] })], minInSync: 2 })).toEqual([
    'writes with acks=all are rejected in web-0: bring back broker 2',
    expect.stringMatching(/^under-replicated partitions: web-0/),
  ]);
});

test('a replica that is being added is not behind', () => {
  expect(findingsOf({ ...healthy, topics: [topic(1, { replicas: [1, 2, 3], adding: [3] })] })).toEqual([]);
});

test('reports the problems that were observed over time', () => {
  const watched = {
    slow: [{ broker: 2, why: 'a flush takes 7s' }],
    filling: [{ broker: 1, fullInMs: 7_200_000 }],
    stuckGroups: [{ group: 'shop', topic: 'web', lag: 12, verdict: 'stalled' }],
    leadersElsewhere: true,
  };
  expect(findingsOf({ ...healthy, watched, topics: [topic(2, { leader: 2 })] })).toEqual([
    expect.stringMatching(/^the disk of broker 1 will be full in 2h/),
    expect.stringMatching(/^broker 2 is slow/),
    expect.stringMatching(/^group shop is not making progress/),
    expect.stringMatching(/^2 of 2 partitions are not led by their preferred replica/),
  ]);
});
