import type { DescribedTopic, DescribedTopics, GroupList, Operation, TopicStats } from '@moldau/operations/shapes';
import { topicBalance } from '../../../src/stats/topic-balance.ts';
import { named } from '../../api.ts';
import { bytes, count, perSecond, rate } from '../../format.ts';
import { useKey } from '../../keyboard.ts';
import { type Fact, Facts } from '../../parts/facts.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { Silent } from '../../parts/silent.tsx';
import { Tabs } from '../../parts/tabs.tsx';
import { address, go, href } from '../../route.ts';
import { may, mayListGroups, session } from '../../session.ts';
import { POLL_MS, useApi } from '../../use-query.ts';
import { ApplicationLink } from '../applications/status.tsx';
import { useOwners } from '../applications/use-owners.ts';
import { GroupTable } from '../groups/group-table.tsx';
import { Produce } from '../records/produce.tsx';
import { Records } from '../records/records.tsx';
import { Settings } from '../settings.tsx';
import { BalanceValue, balanceWords, useActiveBrokers } from './balance.tsx';
import { Partitions } from './partitions.tsx';
import { Schemas } from './schemas.tsx';
import { AddPartitions, DeleteTopics } from './topic-changes.tsx';

export function TopicPage({ name, tab: given = '' }: { name: string; tab: string | undefined }) {
  const tab = ['records', 'schemas', 'groups', 'settings'].includes(given) ? given : '';
  const described = useApi<DescribedTopics>(`topics/${named(name)}`, POLL_MS);
  const topic = described.value?.topics[0];
  const stats = useApi<TopicStats[]>(address(['topics', 'figures'], { names: name }), POLL_MS).value?.[0];
  const owner = useOwners(described.value?.topics).get(name);
  const allows = (operation: Operation) => stats?.allowed.includes(operation) ?? false;
  useKey('r', () => allows('read') && go(['topics', name, 'records']));
  const tabOf = (title: string, path: string, badge?: number) => ({
    name: title,
    href: href(['topics', name, ...(path ? [path] : [])]),
    isOpen: tab === path,
    badge: badge || undefined,
  });
  const tabs = topic && [
    tabOf('Partitions', ''),
    allows('read') && tabOf('Records', 'records'),
    session.value?.schemaRegistry === true && tabOf('Schemas', 'schemas'),
    mayListGroups() && tabOf('Groups', 'groups'),
    allows('describeConfigs') && tabOf('Settings', 'settings', Object.keys(topic.configs).length),
  ];
  return (
    <>
      <Heading title={name} actions={topic && stats && <Actions topic={topic} allows={allows} />}>
        {tabs && stats && <Tabs label="Topic sections" tabs={tabs} />}
      </Heading>
      {owner !== undefined && (
        <p class="summary">
          This topic belongs to the application <ApplicationLink name={owner} />.
        </p>
      )}
      <Loaded result={described} what="the topic">
        {({ topics: [topic] }) =>
          topic && (
            <>
              {tab === '' && <TopicFacts topic={topic} stats={stats} />}
              {tab === '' && <Partitions topic={topic} mayDelete={allows('delete')} mayRead={allows('read')} />}
              {tab === 'records' && <Records topic={topic} />}
              {tab === 'schemas' && <Schemas topic={name} />}
              {tab === 'groups' && <Readers name={name} />}
              {tab === 'settings' && <Settings kind="topic" name={name} mayChange={allows('alterConfigs')} />}
            </>
          )
        }
      </Loaded>
    </>
  );
}

function Actions({ topic, allows }: { topic: DescribedTopic; allows: (operation: Operation) => boolean }) {
  const { name } = topic;
  return (
    <>
      {allows('write') && <Opener label="Produce">{(close) => <Produce topic={name} onClose={close} />}</Opener>}
      {allows('alter') && (
        <Opener label="Add partitions">{(close) => <AddPartitions topic={topic} onClose={close} />}</Opener>
      )}
      {may('alter') && (
        <a class="button" href={href(['moves', 'new'], { what: 'topic', topic: name })}>
          Reassign
        </a>
      )}
      {allows('delete') && (
        <Opener label="Delete">
          {(close) => <DeleteTopics names={[name]} onClose={close} onDone={() => go(['topics'])} />}
        </Opener>
      )}
    </>
  );
}

function TopicFacts({ topic, stats }: { topic: DescribedTopic; stats: TopicStats | undefined }) {
  const brokers = useActiveBrokers();
  const withBalance = { ...topic, ...topicBalance(topic.partitions, brokers) };
  const balance = (name: keyof typeof balanceWords): Fact => [
    balanceWords[name][0],
    <BalanceValue key={name} topic={withBalance} name={name} brokers={brokers} />,
  ];
  const ends = topic.partitions.map(({ highWatermark }) => highWatermark);
  return (
    <Facts
      facts={[
        ['partitions × replicas', `${count(topic.partitionCount)} × ${topic.replicationFactor}`],
        ['records', count(stats?.records)],
        ['sum of offsets', count(ends.includes(-1) ? null : ends.reduce((sum, end) => sum + end, 0))],
        ['size', bytes(stats?.bytes)],
        ['bytes in', rate(stats?.bytesIn)],
        ['records in', perSecond(stats?.recordsIn)],
        brokers > 0 && balance('spread'),
        ...(['skew', 'leaderSkew', 'preferred', 'underReplicated'] as const).map(balance),
      ]}
    />
  );
}

function Readers({ name }: { name: string }) {
  const result = useApi<GroupList>(address(['groups'], { topic: name }), POLL_MS);
  return (
    <Loaded result={result} what="the groups">
      {({ groups, silent }) => (
        <>
          <Silent nodes={silent} things="groups" />
          <GroupTable groups={groups} empty="No group that you may see reads this topic." />
        </>
      )}
    </Loaded>
  );
}
