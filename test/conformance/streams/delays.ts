// Which records behind the grace have the same results in both libraries. differences.ts has a case for each other kind.
import type { CaseRecord, CaseStep } from './cases.ts';

type Step<Type> = Extract<CaseStep, { type: Type }>;

export function isTreatedAlike(step: CaseStep, earlier: readonly CaseRecord[], record: CaseRecord): boolean {
  if (step.type === 'session') return hasSameSession(step, earlier, record);
  return step.type !== 'join' || hasSameMatches(step, earlier, record);
}

function streamTimeOf(records: readonly CaseRecord[], side: CaseRecord['side']): number {
  return Math.max(0, ...records.flatMap((record) => (record.side === side ? record.time : [])));
}

function withoutLate(records: readonly CaseRecord[], openMs: number): CaseRecord[] {
  return records.filter(({ time, side }, index) => time + openMs >= streamTimeOf(records.slice(0, index), side));
}

/** Kafka Streams decides by the merged session, so each neighbor must be open exactly if the record's own window is. */
function hasSameSession(
  { gapMs, graceMs }: Step<'session'>,
  earlier: readonly CaseRecord[],
  record: CaseRecord,
): boolean {
  const isOpen = (end: number) => end + gapMs + graceMs >= streamTimeOf(earlier, 'left');
  const times = withoutLate(earlier, gapMs + graceMs)
    .flatMap(({ key, time }) => (key === record.key ? time : []))
    .sort((a, b) => a - b);
  const endOf = (time: number) => times.reduce((end, next) => (next > end && next - end <= gapMs ? next : end), time);
  return times.every((time) => Math.abs(time - record.time) > gapMs || isOpen(endOf(time)) === isOpen(record.time));
}

/** Kafka Streams has no late records in a join, and keeps a record by the stream time of that record's own side. */
function hasSameMatches(
  { withinMs, graceMs, left }: Step<'join'>,
  earlier: readonly CaseRecord[],
  record: CaseRecord,
): boolean {
  const isOpen = ({ time }: CaseRecord) => time + withinMs + graceMs >= streamTimeOf(earlier, record.side);
  if (left && record.side === 'left' && !isOpen(record)) return false;
  const stored = withoutLate(earlier, withinMs + graceMs);
  const isInKafka = ({ time, side }: CaseRecord) =>
    time + Math.max(2 * withinMs, 1) + graceMs > streamTimeOf(earlier, side);
  return earlier
    .filter(
      ({ key, side, time }) => key === record.key && side !== record.side && Math.abs(time - record.time) <= withinMs,
    )
    .every((other) => isInKafka(other) === (isOpen(record) && isOpen(other) && stored.includes(other)));
}
