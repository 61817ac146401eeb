import type { Anomaly } from './anomaly.ts';
import type { EventOf } from './events.ts';
import type { IndexedHistory, Observation } from './indexed-history.ts';

/** All clients must agree on one value for each offset, and on one offset for each value. */
export function* checkOffsets(history: IndexedHistory): Generator<Anomaly> {
  const byOffset = new Map<string, Observation>();
  const byValue = new Map<string, Observation>();
  const reported = new Set<string>();
  for (const seen of history.observations()) {
    const at = location(seen);
    const sameOffset = byOffset.get(at);
    const sameValue = byValue.get(seen.value);
    if (sameOffset === undefined) byOffset.set(at, seen);
    else if (sameOffset.value !== seen.value && isNew(reported, at))
      yield [
        'inconsistent-offset',
        `${at} is ${sameOffset.value} for ${sameOffset.client} and ${seen.value} for ${seen.client}`,
      ];
    if (sameValue === undefined) byValue.set(seen.value, seen);
    else if (location(sameValue) !== at && isNew(reported, seen.value))
      yield [
        'duplicate',
        `${seen.value} is at ${location(sameValue)} for ${sameValue.client} and at ${at} for ${seen.client}`,
      ];
  }
}

/** A consumer may receive only what was sent to that partition and not aborted. What it received must stay. */
export function* checkReads(history: IndexedHistory): Generator<Anomaly> {
  const reported = new Set<string>();
  for (const seen of history.observations()) {
    if (!seen.isRead) continue;
    const anomaly = anomalyOfRead(history, seen);
    if (anomaly !== undefined && isNew(reported, seen.value))
      yield [anomaly[0], `${seen.client} received ${seen.value} at ${location(seen)}, ${anomaly[1]}`];
  }
}

function anomalyOfRead(history: IndexedHistory, { value, partition }: Observation): Anomaly | undefined {
  const send = history.sends.get(value);
  if (send?.partition !== partition) return ['unexpected-record', 'but no producer sent it there'];
  const outcome = history.outcomeOf(send);
  if (outcome === 'aborted') return ['aborted-read', `but transaction ${send.transaction} was aborted`];
  // `checkWrites` reports the committed ones.
  if (outcome === 'unknown' && !history.positions.has(value)) return ['lost-write', 'but the final read lacks it'];
  return undefined;
}

/** Committed records must be in the log, and one producer's acknowledged records in the order of its calls. */
export function* checkWrites(history: IndexedHistory): Generator<Anomaly> {
  const latest = new Map<string, { readonly value: string; readonly position: number }>();
  for (const send of history.sends.values()) {
    const { client, partition, value, transaction } = send;
    if (history.outcomeOf(send) !== 'committed') continue;
    const position = history.positions.get(value);
    if (position === undefined) {
      const promise = transaction === undefined ? 'acknowledged' : `committed by transaction ${transaction}`;
      const at = location({ partition, offset: history.acks.get(value) ?? -1 });
      yield ['lost-write', `${value} at ${at} was ${promise}, but the final read lacks it`];
      continue;
    }
    const before = latest.get(`${client} ${partition}`);
    if (before !== undefined && before.position > position)
      yield ['reordered-write', `${client} sent ${before.value} before ${value}, but ${partition} has them reversed`];
    latest.set(`${client} ${partition}`, { value, position });
  }
}

/** Whatever its producer knows of the outcome, the log must have all records of a transaction or none. */
export function* checkTransactions(history: IndexedHistory): Generator<Anomaly> {
  const isInLog = ({ value }: EventOf<'send'>) => history.positions.has(value);
  for (const [transaction, sends] of Map.groupBy(history.sends.values(), (send) => send.transaction)) {
    const present = sends.find(isInLog);
    const missing = sends.find((send) => !isInLog(send));
    if (transaction === undefined || present === undefined || missing === undefined) continue;
    const parts = `${present.value} is in ${present.partition}, but ${missing.value} is not in ${missing.partition}`;
    yield ['torn-transaction', `${transaction} (${history.outcomeOf(present)}): ${parts}`];
  }
}

function location({ partition, offset }: Pick<Observation, 'partition' | 'offset'>): string {
  return `${partition}@${offset}`;
}

function isNew(reported: Set<string>, key: string): boolean {
  return reported.size < reported.add(key).size;
}
