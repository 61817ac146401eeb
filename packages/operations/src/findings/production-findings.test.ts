import { ResourceType } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { expect, test } from 'vitest';
import type { CertificateReport, NodeDetails, ShownImage, SurveyedNode } from './node-report.ts';
import { productionFindings } from './production-findings.ts';

interface Changes {
  readonly hosts?: readonly string[];
  readonly racks?: readonly string[];
  /** The static settings and details of node 2. */
  readonly settings?: Record<string, string>;
  readonly details?: Partial<NodeDetails>;
  readonly dynamic?: ShownImage['settings'];
  readonly replicas?: readonly number[];
  readonly down?: number;
  /** The certificates of node 2. Null means that it does not report them. */
  readonly certificates?: readonly CertificateReport[] | null;
}

const NOW = new Date('2027-01-10T12:00:00Z');
const READY = {
  'process.roles': 'broker,controller',
  listeners: 'SASL_SSL://:9092',
  'authorizer.class.name': 'moldau',
  'controller.quorum.voters': '1@a:9093,2@b:9093,3@c:9093',
  'controller.quorum.founding': 'all',
  'default.replication.factor': '3',
  'min.insync.replicas': '2',
  'listener.security.protocol.map': 'HTTP:SSL',
};

function find({
  hosts = ['a', 'b', 'c'],
  racks,
  settings,
  details,
  dynamic = [],
  replicas = [1, 2, 3],
  down,
  certificates = [],
}: Changes) {
  const all = hosts.map((host, index) => ({ id: index + 1, directoryId: '', address: `${host}:${9093 + index}` }));
  const voters = all.slice(0, 3);
  const topics = [{ name: 'orders', partitions: [{ replicas, removing: [] }] }];
  const image = { settings: dynamic, brokers: all, controllers: voters, topics };
  const nodes = all.map(({ id, address }): SurveyedNode => {
    const own = {
      versions: { moldau: '1' },
      limits: { openFiles: 'Infinity' },
      disk: null,
      directories: ['/tmpfiles/moldau'],
      settings: { ...READY, ...(racks && { 'broker.rack': racks[id - 1]! }) },
    };
    return {
      address,
      discovered: messages.peer.DiscoverResponse.create({ isMember: true, nodeId: id, peerAddress: address, voters }),
      report: {
        role: 'follower',
        hasLiveLeader: true,
        stoppedReason: null,
        hasSeeds: true,
        isPeerPortOpen: false,
        recovery: null,
        unreachedVoters: [],
        knownNodes: [],
        image,
        ...(id === 2 ? certificates && { certificates } : { certificates: [] }),
        details: id === 2 ? { ...own, settings: { ...own.settings, ...settings }, ...details } : own,
      },
    };
  });
  return productionFindings({ nodes: nodes.filter((node) => node.discovered!.nodeId !== down), silent: [] }, NOW);
}

const ending = (day: string) => [{ listener: 'PEER', endMs: Date.parse(day), reloadFault: null }];
const ofTopic = (settings: Record<string, string>) => [{ type: ResourceType.TOPIC, name: 'orders', settings }];
const ofBroker = (name: string, settings: Record<string, string>) => [{ type: ResourceType.BROKER, name, settings }];

test('three secured machines meet the checklist, also if a dynamic setting corrects a static one', () => {
  expect(find({})).toEqual([]);
  const dynamic = ofBroker('', { 'min.insync.replicas': '2', 'unclean.leader.election.enable': 'FALSE' });
  expect(find({ settings: { 'min.insync.replicas': '1' }, dynamic })).toEqual([]);
});

test.each<[Changes, ...string[]]>([
  [{ hosts: ['127.0.0.1', '127.0.0.2', '[::1]'] }, 'run on 1 machine', 'no majority without localhost'],
  [{ hosts: ['a', 'b', 'c', 'c'], replicas: [1, 3, 4] }, 'nodes 3, 4 share the machine c', 'fewer than 3 machines'],
  [{ replicas: [1, 2] }, 'topics with fewer than 3 replicas: orders'],
  [{ settings: { 'default.replication.factor': '1' } }, 'restart with default.replication.factor=3'],
  [{ settings: { 'controller.quorum.founding': 'majority' } }, 'is majority on node 2'],
  [{ details: { directories: ['/data', '/tmp/kafka-logs'] } }, 'the data of node 2 is in a temporary directory'],
  [{ settings: { listeners: 'PLAINTEXT://:9092', 'authorizer.class.name': '' } }, 'without TLS or authentication'],
  [{ settings: { 'console.access': 'open' } }, 'the console requires no token'],
  [{ dynamic: ofBroker('', { 'balancer.mode': 'off' }) }, 'alter broker --set balancer.mode=heal'],
  [{ dynamic: ofBroker('3', { 'unclean.leader.election.enable': 'true' }) }, 'alter broker 3 --set unclean'],
  [{ dynamic: ofTopic({ 'log.durability': 'page-cache' }) }, 'topics with log.durability=page-cache'],
  [{ dynamic: ofTopic({ 'min.insync.replicas': '3' }) }, 'every restart stops their writes: orders'],
  [{ details: { limits: { openFiles: '1024' } } }, 'open files is below 65536 on node 2'],
  [{ details: { versions: { moldau: '2' } } }, '1 on nodes 1, 3 and 2 on node 2'],
  [{ details: { versions: { moldau: '1', build: '1+abc' } } }, '1 on nodes 1, 3 and 1+abc on node 2'],
  [{ details: { directories: undefined as never } }, 'of node 2 were not checked'],
  [{ hosts: ['a', 'b', 'c', 'a'], racks: ['x', 'y', 'y', 'x'], replicas: [1, 2, 4] }, 'have only 2 racks'],
  [{ settings: { 'transaction.state.log.min.isr': '1' } }, 'restart with transaction.state.log.min.isr=2'],
  [{ settings: { listeners: 'SSL://:9092' } }, 'node 2: listener SSL accepts clients without authentication'],
  [{ settings: { 'listener.security.protocol.map': '' } }, 'node 2: the HTTP port is open'],
  [{ settings: { 'process.roles': 'controller', 'peer.security.migration': 'true' } }, 'is true on node 2'],
  [{ settings: { 'transaction.state.log.min.isr': '3' } }, 'every restart stops transactions'],
  [
    {
      settings: {
        listeners: 'SSL://:9092',
        'ssl.client.auth': 'required',
        'listener.name.ssl.ssl.client.auth': 'none',
      },
    },
    'set listener.name.ssl.ssl.client.auth=required',
  ],
  [{ details: { limits: { openFiles: 'unknown' } } }, 'open files of node 2 was not checked'],
  [{ details: { limits: {} } }, 'open files of node 2 was not checked'],
  [{ certificates: ending('2027-06-01') }],
  [{ certificates: ending('2027-01-20') }, 'broker 2: a certificate expires on 2027-01-20'],
  [
    { certificates: ending('2027-01-01'), settings: { 'process.roles': 'controller' } },
    'node 2: a certificate expired',
  ],
  [{ certificates: null }, 'the certificates of node 2 were not checked'],
  [{ down: 3 }, 'the settings of node 3 were not checked'],
])('%j is reported', (changes, ...expected) => {
  expect(find(changes)).toEqual(expected.map((text) => expect.stringContaining(text)));
});

test('a survey without the metadata is no success', () => {
  expect(productionFindings({ nodes: [], silent: [] }, NOW)).toEqual([expect.stringContaining('was not checked')]);
});
