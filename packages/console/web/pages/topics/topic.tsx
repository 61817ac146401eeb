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
import { may, mayListGroups } from '../../session.ts';
import { FIGURES_MS, useAsked } from '../../use-asked.ts';
import { GroupTable } from '../groups/group-table.tsx';
import { Produce } from '../records/produce.tsx';
import { Records } from '../records/records.tsx';
import { Settings } from '../settings.tsx';
import { BalanceFigure, balanceWords, useActiveBrokers } from './balance.tsx';
import { Partitions } from './partitions.tsx';
import { AddPartitions, DeleteTopics } from './topic-changes.tsx';

export function TopicPage({ name, tab: given = '' }: { name: string; tab: string | undefined }) {
  const tab = ['records', 'groups', 'settings'].includes(given) ? given : '';
  const described = useAsked<DescribedTopics>(`topics/${named(name)}`, FIGURES_MS);
  const topic = described.value?.topics[0];
  const figures = useAsked<TopicStats[]>(address(['topics', 'figures'], { names: name }), FIGURES_MS).value?.[0];
  const allows = (operation: Operation) => figures?.allowed.includes(operation) ?? false;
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
    mayListGroups() && tabOf('Groups', 'groups'),
    allows('describeConfigs') && tabOf('Settings', 'settings', Object.keys(topic.configs).length),
  ];
  return (
    <>
      <Heading title={name} actions={topic && figures && <Actions topic={topic} allows={allows} />}>
        {tabs && figures && <Tabs label="Of this topic" tabs={tabs} />}
      </Heading>
      <Loaded asked={described} what="the topic">
        {({ topics: [topic] }) =>
          topic && (
            <>
              {tab === '' && <TopicFacts topic={topic} figures={figures} />}
              {tab === '' && <Partitions topic={topic} mayDelete={allows('delete')} mayRead={allows('read')} />}
              {tab === 'records' && <Records topic={topic} />}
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
          Move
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

function TopicFacts({ topic, figures }: { topic: DescribedTopic; figures: TopicStats | undefined }) {
  const brokers = useActiveBrokers();
  const judged = { ...topic, ...topicBalance(topic.partitions, brokers) };
  const balance = (name: keyof typeof balanceWords): Fact => [
    balanceWords[name][0],
    <BalanceFigure key={name} topic={judged} name={name} brokers={brokers} />,
  ];
  const ends = topic.partitions.map(({ highWatermark }) => highWatermark);
  return (
    <Facts
      facts={[
        ['partitions × replicas', `${count(topic.partitionCount)} × ${topic.replicationFactor}`],
        ['records', count(figures?.records)],
        ['sum of offsets', count(ends.includes(-1) ? null : ends.reduce((sum, end) => sum + end, 0))],
        ['size', bytes(figures?.bytes)],
        ['bytes in', rate(figures?.bytesIn)],
        ['records in', perSecond(figures?.recordsIn)],
        brokers > 0 && balance('spread'),
        ...(['skew', 'leaderSkew', 'preferred', 'underReplicated'] as const).map(balance),
      ]}
    />
  );
}

function Readers({ name }: { name: string }) {
  const asked = useAsked<GroupList>(address(['groups'], { topic: name }), FIGURES_MS);
  return (
    <Loaded asked={asked} what="the groups">
      {({ groups, silent }) => (
        <>
          <Silent nodes={silent} things="groups" />
          <GroupTable groups={groups} empty="No group that you may see reads this topic." />
        </>
      )}
    </Loaded>
  );
}
