import type { Anomaly } from './anomaly.ts';
import type { EventOf } from './events.ts';
import type { IndexedHistory } from './indexed-history.ts';

interface Cursor {
  /** The offset of the last record received. */
  readonly offset: number;
  /** That record's index in the final read; undefined when it is not there. */
  readonly position: number | undefined;
  /** How often the consumer had rewound by then. */
  readonly rewinds: number;
}

const BEGINNING: Cursor = { offset: -1, position: -1, rewinds: 0 };

/**
 * Within one assignment a consumer must receive the records of a partition one after the other. Offsets have gaps for markers
 * and aborted records, so the final read decides which record is the next.
 */
export function* checkPolls(history: IndexedHistory): Generator<Anomaly> {
  const cursors = new Map<string, Cursor>();
  const rewindsOf = new Map<string, number>();
  for (const event of history.events) {
    if (event.type === 'assign') cursors.delete(`${event.client} ${event.partition}`);
    if (event.type === 'rewind') rewindsOf.set(event.client, (rewindsOf.get(event.client) ?? 0) + 1);
    if (event.type !== 'poll') continue;
    const { client, group, partition, records } = event;
    const rewinds = rewindsOf.get(client) ?? 0;
    for (const [offset, value] of records) {
      const last = cursors.get(`${client} ${partition}`) ?? (group === undefined ? BEGINNING : undefined);
      const position = history.positions.get(value);
      cursors.set(`${client} ${partition}`, { offset, position, rewinds });
      if (last === undefined) continue;
      if (offset <= last.offset && rewinds === last.rewinds)
        yield ['reordered-offset', `${client} received ${partition}@${offset} after offset ${last.offset}`];
      if (position === undefined || last.position === undefined || position <= last.position + 1) continue;
      const skipped = position - last.position - 1;
      yield ['skipped-offset', `${client} went from ${partition}@${last.offset} to ${offset}, over ${skipped} records`];
    }
  }
}

/** The other checks rely on the final read, so its offsets must increase. */
export function* checkFinalRead(history: IndexedHistory): Generator<Anomaly> {
  for (const [partition, records] of history.logs) {
    let last = -1;
    for (const [offset] of records) {
      if (offset <= last) yield ['reordered-offset', `the final read has ${partition}@${offset} after offset ${last}`];
      last = offset;
    }
  }
}

/**
 * No client of the workload seeks or resets. So a commit or an OffsetFetch must not show less than one that had completed
 * before it began. Requests that overlap may take effect in either order, and failed commits are not in the history.
 */
export function* checkCommittedOffsets(history: IndexedHistory): Generator<Anomaly> {
  const requests = history.events.filter((event) => 'offsets' in event);
  for (const [group, ofGroup] of Map.groupBy(requests, ({ group }) => group)) {
    const completed = ofGroup.toSorted((a, b) => b.at - a.at);
    const floors = new Map<string, number>();
    const reported = new Map<string, number>();
    for (const { type, offsets, from } of ofGroup.toSorted((a, b) => a.from - b.from)) {
      while (completed.length > 0 && completed.at(-1)!.at < from)
        for (const [partition, offset] of Object.entries(completed.pop()!.offsets))
          floors.set(partition, Math.max(offset, floors.get(partition) ?? -1));
      for (const partition of type === 'commit' ? Object.keys(offsets) : floors.keys()) {
        const [offset, floor] = [offsets[partition] ?? -1, floors.get(partition) ?? -1];
        if (offset >= floor || reported.get(partition) === floor) continue;
        reported.set(partition, floor);
        const request = type === 'commit' ? 'a commit' : 'an OffsetFetch';
        yield [
          'committed-offset-fell',
          `group ${group}, ${partition}: ${floor}, then ${offset} in ${request} at ${from}`,
        ];
      }
    }
  }
}

/**
 * Each record below a group's last committed offset must have reached a member. A group that copies its input in transactions
 * must have committed exactly one copy of it.
 */
export function* checkGroups(history: IndexedHistory): Generator<Anomaly> {
  const polls = history.events.filter((event) => event.type === 'poll');
  const pollsOf = Map.groupBy(polls, ({ group }) => group);
  const copiesOf = Map.groupBy(history.sends.values(), ({ copyOf }) => copyOf?.group);
  const lastFetches = new Map<string, EventOf<'commit' | 'offsets'>>();
  for (const event of history.events) if (event.type === 'offsets') lastFetches.set(event.group, event);
  for (const [group, { offsets }] of lastFetches) {
    const received = new Set(pollsOf.get(group)?.flatMap(({ records }) => records.map(([, value]) => value)));
    const copies = copiesOf.get(group)?.filter(({ value }) => history.positions.has(value));
    const outputs = copies && Map.groupBy(copies, ({ copyOf }) => copyOf!.value);
    for (const [input, { length }] of outputs ?? [])
      if (length > 1) yield ['duplicate-output', `group ${group} committed ${length} copies of ${input}`];
    for (const [partition, committed] of Object.entries(offsets))
      for (const [offset, value] of history.logs.get(partition) ?? []) {
        if (offset >= committed) break;
        const passed = () => `group ${group} committed ${committed}, past ${value} at ${partition}@${offset}`;
        if (!received.has(value)) yield ['skipped-offset', `${passed()}, which no member received`];
        else if (outputs?.has(value) === false) yield ['lost-input', `${passed()}, of which it committed no copy`];
      }
  }
}
