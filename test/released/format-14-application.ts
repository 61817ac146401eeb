// The application whose data format-14.tar.gz holds. Never change its names, codecs or durations.
import { type Cluster, json, text, topic } from '@moldau/client';
import { type Stream, scheduler, type Topology, topology, type Windowed } from '@moldau/processing';
import { replication } from '../../packages/testing/src/node-configurations.ts';

/** The clock of the archive's writer began here. */
export const WRITTEN_AT = Date.UTC(2026, 0);
export const HALF_HOUR = 1_800_000;
export const NODE_SETTINGS = {
  ...replication(1),
  'group.initial.rebalance.delay.ms': 0,
  'offsets.topic.num.partitions': 1,
  'transaction.state.log.num.partitions': 1,
};

const numbers = { key: text, value: json<number>() };
export const clicks = topic('clicks' as string, numbers);
export const views = topic('views' as string, numbers);
export const names = topic('names', { key: text, value: text });
export const results = topic('results', { key: text, value: text });
export const jobs = scheduler('jobs', { partitions: 1 });

/** Returns a replacement for `Date.now`, which the node and the library both read. */
export function clockFrom(time: number): () => number {
  const began = performance.now();
  return () => time + Math.floor(performance.now() - began);
}

export function event(to: typeof clicks | typeof views, key: string, value: number, ms: number) {
  return { topic: to, key, value, timestamp: WRITTEN_AT + ms, headers: { trace: 'é' } };
}

/** Records that only advance the event time of each partition. */
export function ticks(ms: number) {
  return [clicks, views].flatMap((to) => [0, 1].map((partition) => ({ ...event(to, '', 0, ms), partition })));
}

/** A negative click reaches only the tumbling window. */
export function defineShop(onClick: (value: number) => void = () => {}): Topology {
  const app = topology('shop');
  const all = app.stream(clicks).filter((value) => {
    onClick(value);
    return value !== 0;
  });
  const input = all.filter((value) => value > 0);
  const sum = { state: numbers.value, initial: () => 0, add: (total: number, value: number) => total + value };
  const bounds = ({ start, end, value }: Windowed<number>) => `${start - WRITTEN_AT}..${end - WRITTEN_AT} ${value}`;
  const write = <Value>(label: string, stream: Stream<string, Value>) =>
    stream.map((value, { key }) => `${label} ${key} ${value}`).to(results);
  const delayed = (clock: 'event' | 'wall', ms: number) =>
    input
      .filter((_, { key }) => key === 'b')
      .process(clock, {
        state: numbers.value,
        clock,
        handle: (state, { time }) => ({ state, timerAt: time + ms }),
        onTimer: ({ state, timerAt }) => ({ state: null, output: [`${state} at ${timerAt! - WRITTEN_AT}`] }),
      });
  const pair = (value: number, other: unknown) => `${value}+${other}`;
  const together = input.keyBy('all', () => 'all');
  write('sum', input.aggregate('sum', sum));
  write('distinct', input.distinct('distinct', { forMs: 1000 }));
  write('tumbling', all.window('tumbling', { ...sum, sizeMs: 1000 }).map(bounds));
  write('hopping', together.window('hopping', { ...sum, sizeMs: 1000, advanceMs: 500 }).map(bounds));
  write('session', input.window('session', { ...sum, gapMs: 100, merge: sum.add }).map(bounds));
  write('named', input.joinTable('named', names, pair));
  write('join', input.join('join', app.stream(views).filter(Boolean), { withinMs: 100, left: true }, pair));
  write('event timer', delayed('event', 500));
  write('wall timer', delayed('wall', HALF_HOUR));
  return app;
}

export async function runWithJobs(
  shop: Topology,
  client: Cluster,
  stateDir: string,
  signal: AbortSignal,
): Promise<void> {
  await Promise.all([shop, jobs].map((app) => app.run(client, { stateDir, signal, idleMs: Number.POSITIVE_INFINITY })));
}
