import type { ClusterCopy, CopyReport } from '@moldau/copy';
import { formatByteSize } from '../terminal/byte-size.ts';
import { printLine, printTable } from '../terminal/print.ts';
import type { ProgressBar } from '../terminal/progress-bar.ts';
import { RecordRate } from '../terminal/record-rate.ts';

/** Returns the function that updates the bar. A log gets no lines while the copy has nothing to do. */
export function showProgress(bar: ProgressBar, copy: ClusterCopy): () => void {
  let shown = '';
  let changedAt = 0;
  const rate = new RecordRate();
  return () => {
    const progress = copy.progress();
    if (progress === undefined) return;
    const { records, bytes, passedOffsets, lag } = progress;
    const text = `${records} records copied (${formatByteSize(bytes)}), lag ${lag}`;
    if (text !== shown) [shown, changedAt] = [text, performance.now()];
    if (process.stderr.isTTY || lag > 0 || performance.now() - changedAt < IDLE_AFTER_MS)
      bar.show(lag === 0 ? 1 : passedOffsets / (passedOffsets + lag), text + rate.describe(passedOffsets, lag));
  };
}

/** Longer than the interval of the bar's lines, so that the last state is printed. */
const IDLE_AFTER_MS = 6000;

export function printReport({ topics, groups, skippedOffsets }: CopyReport): void {
  const rows = topics.map(({ topic, targetTopic, partitions, records, bytes, lag }) => [
    ...[topic, targetTopic, partitions],
    ...[records, formatByteSize(bytes), lag],
  ]);
  printTable([['topic', 'to', 'partitions', 'records', 'size', 'lag'], ...rows]);
  if (skippedOffsets > 0) printLine(`the source deleted ${skippedOffsets} offsets before they were copied`);
  if (groups.length === 0) return;
  printLine('');
  const groupRows = groups.map(({ group, partitions, problem }) => [group, partitions, problem ?? 'translated']);
  printTable([['group', 'partitions', 'offsets'], ...groupRows]);
}
