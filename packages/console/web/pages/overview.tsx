import type { BrokerStats, ClusterSummary, Finding } from '@moldau/operations/shapes';
import { useMemo } from 'preact/hooks';
import type { ClusterEvents } from '../../src/shapes/events.ts';
import { count, counted, duration, rate, recently, share, visible } from '../format.ts';
import { type Point, Sparkline } from '../parts/chart.tsx';
import { AimedCommand } from '../parts/command.tsx';
import { Facts } from '../parts/facts.tsx';
import { Heading, useTitle } from '../parts/heading.tsx';
import { Loaded, Problem, sentence } from '../parts/problem.tsx';
import { State } from '../parts/state.tsx';
import { Table } from '../parts/table.tsx';
import { may } from '../session.ts';
import { useLive } from '../use-live.ts';
import { POLL_MS, useApi } from '../use-query.ts';
import { brokerColumns, diskUsed, greatest, sum, useBrokers } from './brokers/broker-rows.tsx';
import { Elect } from './brokers/elect.tsx';

const CHANGES_SHOWN = 8;
/** The time span of the sparklines. */
const SPARKLINE_MS = 120_000;

/** The samples that this tab has collected. */
const samples = { bytesIn: [] as Point[], bytesOut: [] as Point[], recordsIn: [] as Point[] };

export function Overview() {
  const cluster = useLive('cluster');
  const { brokers, stats } = useBrokers();
  const { id, state, leaders, replicas, bytesIn, bytesOut, disk, loop } = brokerColumns;
  return (
    <>
      {cluster.value === undefined && <Heading title="Overview" />}
      <Loaded result={cluster} what="the state of the cluster">
        {([summary]) => summary && <Summary summary={summary} />}
      </Loaded>
      {cluster.value !== undefined && (
        <>
          <Traffic stats={stats} />
          <div class="columns">
            <section>
              <h2>Brokers</h2>
              <Loaded result={brokers} what="the brokers">
                {(rows) => (
                  <Table
                    label="Brokers"
                    rows={rows}
                    keyOf={(row) => row.id}
                    order="broker"
                    columns={[id, state, leaders, replicas, bytesIn, bytesOut, disk, loop]}
                  />
                )}
              </Loaded>
            </section>
            <RecentEvents />
          </div>
        </>
      )}
    </>
  );
}

function Summary({ summary: { findings, brokers, topics, partitions } }: { summary: ClusterSummary }) {
  useTitle('Overview');
  const needs = findings.length === 1 ? '1 problem needs attention' : `${findings.length} problems need attention`;
  return (
    <>
      <div class="heading">
        <h1>{findings.length === 0 ? 'Healthy' : needs}</h1>
      </div>
      <p class="summary">
        {counted(brokers, 'broker')}, {counted(topics, 'topic')}, {counted(partitions, 'partition')}.
      </p>
      {findings.length > 0 && (
        <ul class="findings" aria-label="Findings">
          {findings.map((finding, index) => (
            <FindingLine key={`${finding.finding} ${finding.link ?? index}`} finding={finding} />
          ))}
        </ul>
      )}
    </>
  );
}

function FindingLine({ finding }: { finding: Finding }) {
  const mayElect = finding.finding === 'leaders-elsewhere' && may('alter');
  return (
    <li>
      <div>
        <State is={finding.severity}>{sentence(finding.what)}</State> {sentence(finding.why)}{' '}
        {finding.link?.startsWith('#/') && <a href={finding.link}>Details</a>}
      </div>
      <div>
        {sentence(finding.do)} {mayElect && <Elect />}
        {finding.command && !mayElect && <AimedCommand text={finding.command} />}
      </div>
    </li>
  );
}

function Traffic({ stats }: { stats: readonly BrokerStats[] }) {
  useMemo(() => {
    const now = Date.now();
    for (const name of ['bytesIn', 'bytesOut', 'recordsIn'] as const) {
      const total = sum(stats.map((broker) => broker[name]));
      if (total !== null)
        samples[name] = [...samples[name].filter(([time]) => time > now - SPARKLINE_MS), [now, total]];
    }
  }, [stats]);
  const flow = (name: keyof typeof samples, written: (value: number | null) => string) => (
    <>
      {written(sum(stats.map((broker) => broker[name])))}
      <Sparkline points={samples[name]} />
    </>
  );
  return (
    <Facts
      isLarge
      facts={[
        ['in', flow('bytesIn', rate)],
        ['out', flow('bytesOut', rate)],
        ['records per second', flow('recordsIn', count)],
        ['produce p99', duration(greatest(stats.map(({ produceP99Ms }) => produceP99Ms)))],
        ['fullest disk', share(greatest(stats.map(diskUsed)))],
      ]}
    />
  );
}

function RecentEvents() {
  const { value, error, retry } = useApi<ClusterEvents>(`events?limit=${CHANGES_SHOWN}`, POLL_MS);
  return (
    <section>
      <h2>Recent events</h2>
      {value === undefined && <Problem error={error} retry={retry} />}
      <ul class="changes">
        {value?.events.map(({ offset, time, text }) => (
          <li key={`${offset} ${text}`}>
            <time>{recently(time)}</time> <span>{visible(text)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
