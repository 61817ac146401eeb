import type { GroupMember, InflightRecord, QueueDescription } from '@moldau/client';
import { counted, maxOf, partitionName } from '@moldau/core';
import { rowError } from '../http-error.ts';
import type { DescribedQueue, InflightList, QueueCounts, QueueRow } from '../shapes/index.ts';
import { shellWord } from '../text/shell-word.ts';

type Summary = Omit<DescribedQueue, 'isStalled' | 'diagnosis'>;

const known = (number: number) => (number < 0 ? null : number);

/** Adds the totals and the diagnosis to a queue's description. Unknown values are null. */
export function describedQueue({ partitions: described, deadLetters, ...queue }: QueueDescription): DescribedQueue {
  const partitions = described.map(
    ({ error, logStartOffset, highWatermark, lag, ready, oldestAgeMs, ...row }): QueueRow => {
      const offsets = {
        logStartOffset: known(logStartOffset),
        highWatermark: known(highWatermark),
        lag: known(lag),
        ready: known(ready),
      };
      return { ...row, ...offsets, oldestAgeMs: known(oldestAgeMs), ...rowError(error) };
    },
  );
  const summary = { ...queue, ...totalsOf(partitions), deadLetters: known(deadLetters), partitions };
  const causes = stallCauses(summary);
  const suspects = `The workers of ${summary.suspects} of the ready records crashed or lost their locks, so a worker takes one set of those at a time.`;
  const diagnosis = [causes.join(' ') || activityOf(summary), ...(summary.suspects > 0 ? [suspects] : [])].join(' ');
  return { ...summary, isStalled: causes.length > 0, diagnosis };
}

export function inflightList(
  group: string,
  records: readonly InflightRecord[],
  members: readonly GroupMember[],
): InflightList {
  const byId = new Map(members.map((member) => [member.id, member]));
  return {
    group,
    records: records.map(({ member, ...record }) => {
      const { clientId = null, host = null } = byId.get(member) ?? {};
      return { ...record, member: member || null, clientId, host };
    }),
  };
}

function totalsOf(rows: readonly QueueRow[]): QueueCounts {
  const valuesOf = (field: keyof QueueCounts) => rows.flatMap((row) => row[field] ?? []);
  const sum = (field: keyof QueueCounts) => valuesOf(field).reduce((total, each) => total + each, 0);
  const isKnown = rows.length === 0 || valuesOf('lag').length > 0;
  const oldest = maxOf(valuesOf('oldestAgeMs'), 0);
  return {
    lag: isKnown ? sum('lag') : null,
    ready: isKnown ? sum('ready') : null,
    suspects: sum('suspects'),
    inflight: sum('inflight'),
    delayed: sum('delayed'),
    archiving: sum('archiving'),
    oldestAgeMs: oldest === 0 && rows.some(({ oldestAgeMs }) => oldestAgeMs === null) ? null : oldest,
  };
}

/** Returns a few sentences for each thing that holds records back. */
function stallCauses({ group, members, lag, archiving, deadLetterTopic, partitions }: Summary): string[] {
  const where = (test: (row: QueueRow) => unknown) => namesOf(partitions.filter(test));
  const stalled = (cause: QueueRow['stall']) => where(({ stall }) => stall === cause);
  const fault = partitions.find(({ deadLetterFault }) => deadLetterFault !== null)?.deadLetterFault;
  const configs = `moldau configs alter group ${shellWord(group)} --set`;
  const causes: [condition: unknown, text: string][] = [
    [where(({ error }) => error), `No leader reports on ${where(({ error }) => error)}. Run moldau doctor.`],
    [
      fault,
      `The dead letters of ${counted(archiving, 'record')} cannot be written to ${deadLetterTopic}: ${fault?.replace(/\.$/, '')}. The records wait until that is fixed; moldau queues create restores the topic.`,
    ],
    [members.length === 0 && lag, 'The queue has no workers. Start one.'],
    [
      stalled('coordinator'),
      `The leader of ${stalled('coordinator')} cannot reach the group coordinator. Run moldau doctor.`,
    ],
    [
      stalled('lock-limit'),
      `The workers hold as many records of ${stalled('lock-limit')} as the group allows. Look for stuck jobs, add partitions, or run ${configs} share.partition.max.record.locks=N.`,
    ],
    [
      stalled('waiting-limit'),
      `So many records of ${stalled('waiting-limit')} wait for another attempt or a dead letter that no new ones are delivered (group.share.partition.max.waiting.records). Find out why the jobs fail.`,
    ],
    [
      stalled('open-transaction'),
      `An open transaction holds back the records of ${stalled('open-transaction')}. If it stays open, run moldau transactions find-hanging.`,
    ],
  ];
  return causes.flatMap(([condition, text]) => (condition ? [text] : []));
}

function activityOf({ members, lag, ready, inflight, delayed, partitions }: Summary): string {
  if (partitions.length === 0) return 'No worker has read from the queue yet.';
  if (lag === 0) return 'Every record is finished.';
  if (lag === delayed) return `${counted(delayed, 'record')} failed, and will be delivered again after a delay.`;
  const busy = `${counted(inflight, 'record')} in flight at ${counted(members.length, 'worker')}`;
  return ready
    ? `${busy}, and ${ready} ready. If that number keeps growing, add workers or raise their concurrency.`
    : `${busy}.`;
}

const NAMED_MAX = 3;

function namesOf(rows: readonly QueueRow[]): string {
  const names = rows.slice(0, NAMED_MAX).map(partitionName);
  return `${names.join(', ')}${rows.length > NAMED_MAX ? ` and ${rows.length - NAMED_MAX} more` : ''}`;
}
