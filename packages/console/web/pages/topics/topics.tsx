import type { Operation, TopicRow, TopicStats } from '@moldau/operations/shapes';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { callApi } from '../../api.ts';
import { bytes, count, counted, rate, visible } from '../../format.ts';
import { Tick } from '../../parts/field.tsx';
import { useFind } from '../../parts/find-field.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, numberColumn, Table } from '../../parts/table.tsx';
import { address, href, type PageProps, route, setQuery } from '../../route.ts';
import { may, mayOnSomeTopic } from '../../session.ts';
import { useLive } from '../../use-live.ts';
import { POLL_MS, type QueryResult, useQuery } from '../../use-query.ts';
import { ApplicationLink } from '../applications/status.tsx';
import { useOwners } from '../applications/use-owners.ts';
import { BalanceValue, balanceWords, useActiveBrokers } from './balance.tsx';
import { firstTopics, loadFirstTopics } from './first-topics.ts';
import { NewTopic } from './new-topic.tsx';
import { TopicPage } from './topic.tsx';
import { ChangeSettings, DeleteTopics } from './topic-changes.tsx';

/** The number of topics per stats request, which also limits the length of its URL. */
const NAMES_MAX = 40;
/** The delay before stats are requested, so that rows that only scroll past cause no request. */
const SETTLE_MS = 100;

type Ticked = ReadonlyMap<string, readonly Operation[]>;

export function Topics({ route: { path } }: PageProps) {
  return path[1] === undefined ? <TopicList /> : <TopicPage key={path[1]} name={path[1]} tab={path[2]} />;
}

function TopicList() {
  const { query } = route.value;
  const { filter, field } = useFind<TopicRow>('find a topic', ({ name }) => name);
  const topics = useTopics(filter === undefined && !query.has('sort'));
  const showsInternal = query.has('internal');
  const owners = useOwners(topics.value);
  const rows = useMemo(
    () => topics.value?.filter(({ name, internal }) => showsInternal || !(internal || owners.has(name))) ?? [],
    [topics.value, showsInternal, owners],
  );
  const [drawn, setDrawn] = useState<readonly TopicRow[]>([]);
  const [ticked, setTicked] = useState<Ticked>(new Map());
  const columns = useColumns(useStats(drawn), ticked, setTicked);
  const mayCreate = may('create') || mayOnSomeTopic('create');
  const create = mayCreate && (
    <Opener label="New topic" look="primary">
      {(close) => <NewTopic onClose={close} />}
    </Opener>
  );
  const none = mayCreate ? <NoneYet /> : 'There is no topic that you may see.';
  return (
    <>
      <Heading title="Topics" actions={create}>
        {topics.value && (
          <span class="quiet">
            {count(rows.length)}
            {topics.isPart && ' so far'}
          </span>
        )}
        {!showsInternal && owners.size > 0 && <Omitted topics={owners.size} />}
      </Heading>
      <div class="toolbar">
        {field}
        <Tick isOn={showsInternal} onChange={(isOn) => setQuery({ internal: isOn ? 'yes' : undefined })}>
          Internal topics
        </Tick>
        <Tick isOn={query.has('columns')} onChange={(isOn) => setQuery({ columns: isOn ? 'all' : undefined })}>
          All columns
        </Tick>
        {ticked.size > 0 && <TickedActions ticked={ticked} onDone={() => setTicked(new Map())} />}
      </div>
      <Loaded result={topics} what="the topics">
        {() => (
          <Table
            label="Topics"
            rows={rows}
            keyOf={({ name }) => name}
            order="name"
            filter={filter}
            columns={[...columns, showsInternal && owners.size > 0 && ownerColumn(owners)]}
            onScreen={setDrawn}
            empty={rows.length === 0 ? none : 'No topic has this name.'}
          />
        )}
      </Loaded>
    </>
  );
}

function Omitted({ topics }: { topics: number }) {
  return (
    <span class="quiet">
      <a href={href(['applications'])}>Applications</a> have {count(topics)} more.
    </span>
  );
}

function NoneYet() {
  return (
    <>
      No topics yet. Create one, or: <code>moldau topics create web</code>
    </>
  );
}

/** `isByName` means that the list has the API's order, so its first page can be shown before the rest arrives. */
function useTopics(isByName: boolean): QueryResult<readonly TopicRow[]> & { readonly isPart?: boolean } {
  const live = useLive('topics');
  useLayoutEffect(() => void (live.value ?? loadFirstTopics()), []);
  const first = live.value === undefined && isByName ? firstTopics.value : undefined;
  return first === undefined ? live : { ...live, value: first.topics, isPart: first.next !== undefined };
}

/** Fetches stats only for the visible rows, because they are expensive. */
function useStats(drawn: readonly TopicRow[]): ReadonlyMap<string, TopicStats> {
  const names = drawn.map(({ name }) => name);
  const load = async (signal: AbortSignal) => {
    const stats: TopicStats[] = [];
    for (let at = 0; at < names.length; at += NAMES_MAX) {
      const path = address(['topics', 'figures'], { names: names.slice(at, at + NAMES_MAX).join() });
      for (const each of await callApi<TopicStats[]>('GET', path, undefined, signal)) stats.push(each);
    }
    return new Map(stats.map((each) => [each.name, each]));
  };
  return (
    useQuery(names.join() || undefined, load, { everyMs: POLL_MS, delayMs: SETTLE_MS, keeps: true }).value ?? new Map()
  );
}

function useColumns(
  stats: ReadonlyMap<string, TopicStats>,
  ticked: Ticked,
  setTicked: (ticked: Ticked) => void,
): (Column<TopicRow> | false)[] {
  const brokers = useActiveBrokers();
  const showsAll = route.value.query.has('columns');
  const mayTick = may('alter') || mayOnSomeTopic('delete') || mayOnSomeTopic('alterConfigs');
  const tick = (name: string) => {
    const next = new Map(ticked);
    if (!next.delete(name)) next.set(name, stats.get(name)?.allowed ?? []);
    setTicked(next);
  };
  const balance = (name: 'skew' | 'leaderSkew' | 'spread' | 'preferred'): Column<TopicRow> => ({
    name: balanceWords[name][0],
    title: balanceWords[name][1],
    cell: (topic) => <BalanceValue topic={topic} name={name} brokers={brokers} />,
    sort: (topic) => topic[name],
    is: 'number',
  });
  const nameCell = ({ name }: TopicRow) => (
    <span class="ticked">
      {mayTick && (
        <input
          type="checkbox"
          aria-label={`select ${name}`}
          checked={ticked.has(name)}
          disabled={!stats.has(name)}
          onChange={() => tick(name)}
        />
      )}
      <a href={href(['topics', name])}>{visible(name)}</a>
    </span>
  );
  return [
    { name: 'name', cell: nameCell, sort: ({ name }) => name },
    {
      name: 'state',
      cell: (topic) => <TopicState topic={topic} />,
      sort: (topic) => -1000 * topic.leaderless - topic.underReplicated,
    },
    numberColumn('partitions', (topic) => topic.partitionCount),
    {
      name: 'replicas',
      cell: (topic) => topic.replicationFactor,
      sort: (topic) => topic.replicationFactor,
      is: 'number',
    },
    { name: 'records', cell: ({ name }) => count(stats.get(name)?.records), is: 'number' },
    { name: 'size', cell: ({ name }) => bytes(stats.get(name)?.bytes), is: 'number' },
    { name: 'in', cell: ({ name }) => rate(stats.get(name)?.bytesIn), is: 'number' },
    balance('skew'),
    balance('leaderSkew'),
    showsAll && balance('spread'),
    showsAll && balance('preferred'),
  ];
}

function ownerColumn(owners: ReadonlyMap<string, string>): Column<TopicRow> {
  return { name: 'application', cell: ({ name }) => owners.has(name) && <ApplicationLink name={owners.get(name)!} /> };
}

function TopicState({ topic: { leaderless, underReplicated } }: { topic: TopicRow }) {
  if (leaderless > 0) return <State is="bad">{count(leaderless)} without a leader</State>;
  if (underReplicated > 0) return <State is="warn">{underReplicated} % under-replicated</State>;
  return <span class="quiet">in sync</span>;
}

function TickedActions({ ticked, onDone }: { ticked: Ticked; onDone: () => void }) {
  const names = [...ticked.keys()];
  const mayOnAll = (operation: Operation) => ticked.values().every((allowed) => allowed.includes(operation));
  return (
    <div class="actions">
      <span class="quiet">{counted(names.length, 'topic')} selected</span>
      {mayOnAll('alterConfigs') && (
        <Opener label="Settings">{(close) => <ChangeSettings names={names} onClose={close} onDone={onDone} />}</Opener>
      )}
      {may('alter') && (
        <a class="button" href={href(['moves', 'new'], { what: 'topic', topic: names.join() })}>
          Reassign
        </a>
      )}
      {mayOnAll('delete') && (
        <Opener label="Delete">{(close) => <DeleteTopics names={names} onClose={close} onDone={onDone} />}</Opener>
      )}
    </div>
  );
}
