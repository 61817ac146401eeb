import type { Asked } from '../api/route.ts';
import { pause } from '../turns.ts';
import { rangesOf, type SearchPlan } from './record-search.ts';
import type { TopicReader } from './topic-reader.ts';

const SHOWN_A_SECOND = 50;
/** Between two rounds of fetches. So one visitor takes 2.5 MiB a second of each leader at most. */
const ROUND_MS = 200;
const PROGRESS_MS = 1000;

/**
 * NDJSON of what is written from now on, until the visitor leaves. `isSieved`: not every record matches, so none can be passed
 * unread. Else it jumps to the end when it falls behind.
 */
export async function* followRecords(
  { node, signal }: Asked,
  reader: TopicReader,
  plan: SearchPlan,
  isSieved: boolean,
): AsyncGenerator<string, void> {
  const start = plan.start.kind === 'newest' || plan.start.kind === 'before' ? ({ kind: 'end' } as const) : plan.start;
  const lanes = (await rangesOf(reader, { ...plan, start })).map((range) => ({ ...range, round: 0 }));
  const counts = { read: 0, matched: 0, skipped: 0 };
  let allowance = SHOWN_A_SECOND;
  let toldAt = Number.NEGATIVE_INFINITY;
  for (let round = 1; !signal.aborted; round++) {
    const began = node.clock.now();
    if (began - toldAt >= PROGRESS_MS) {
      const of = lanes.reduce((sum, { low, high }) => sum + Math.max(high - low, 0), counts.read);
      yield `${JSON.stringify({ progress: { ...counts, of, failed: reader.failed, failure: reader.failure } })}\n`;
      [toldAt, allowance] = [began, SHOWN_A_SECOND];
    }
    lanes.sort((one, other) => one.round - other.round);
    const wanted = lanes.map(({ partition, low: from }) => ({ partition, from, to: Number.POSITIVE_INFINITY }));
    const reads = await reader.read(wanted, { take: Math.max(allowance, 1), keep: 'last', extent: plan.extent });
    for (const { partition, next, end, matches, dropped } of reads) {
      const lane = lanes.find((each) => each.partition === partition)!;
      const passed = isSieved || next === lane.low ? 0 : Math.max(end - next, 0);
      counts.read += Math.max(next - lane.low, 0) + passed;
      counts.matched += matches.length + dropped + passed;
      counts.skipped += matches.length + dropped + passed;
      if (next > lane.low || next >= end) lane.round = round; // one that found no room in the answer comes first next time
      [lane.low, lane.high] = [next + passed, end];
    }
    const found = reads.flatMap(({ matches }) => matches);
    const shown =
      allowance === 0
        ? []
        : (reads.length > 1 ? found.sort((one, other) => one.timestamp - other.timestamp) : found).slice(-allowance);
    allowance -= shown.length;
    counts.skipped -= shown.length;
    if (shown.length > 0) yield shown.map(({ line }) => `${line}\n`).join('');
    await pause(node, began + ROUND_MS - node.clock.now(), signal);
  }
}
