// Reads the headers of a dead letter, and builds the record that redrives it.

/** The content of a dead letter. */
interface Letter {
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly (readonly [name: string, value: Buffer | null])[];
}

interface RedrivenRecord extends Pick<Letter, 'key' | 'value'> {
  readonly topic: string;
  readonly partition?: number;
  readonly headers: readonly (readonly [name: string, value: Buffer | string | null])[];
}

const COUNT = 'moldau.redriven';
const OWN_TOPIC = 'x-original-topic';
/** The headers in which Moldau, Kafka Connect and Spring store a dead letter's original topic. */
const TOPICS = [OWN_TOPIC, '__connect.errors.topic', 'kafka_dlt-original-topic'];
const ERRORS = ['x-exception-message', '__connect.errors.exception.message', 'kafka_dlt-exception-message'];
const PARTITION = 'x-original-partition';
/** The prefix of the headers that a broker adds to the dead letter of a share group (KIP-1191). */
const QUEUE = '__dlq.errors.';

/** The `x-exception-class` of a record that has failed because its key belongs in another partition. */
export const MISPLACED_RECORD = 'MisplacedRecordError';

/** Returns how often a record has been redriven. */
export function timesRedriven(record: Pick<Letter, 'headers'>): number {
  const times = Number(headerOf(record, COUNT));
  return Number.isSafeInteger(times) && times > 0 ? times : 0;
}

/** Returns the original topic from a dead letter's headers. */
export function originOf(record: Pick<Letter, 'headers'>): string | undefined {
  return lastOriginHeader(record)?.[1]?.toString() || undefined;
}

/** Whether a redrive may take its target from a header of this name. */
export function namesOrigin(header: string): boolean {
  return header === `${QUEUE}topic` || TOPICS.includes(header);
}

/** Returns the share group that wrote a dead letter, if one did. */
export function queueOf(record: Pick<Letter, 'headers'>): string | undefined {
  return isFromQueue(record) ? headerOf(record, `${QUEUE}group`) : undefined;
}

/** Returns the error with which the record of a dead letter has failed. */
export function errorTextOf(record: Pick<Letter, 'headers'>): string | undefined {
  if (isFromQueue(record)) return headerOf(record, `${QUEUE}message`);
  return record.headers.findLast(([name]) => ERRORS.includes(name))?.[1]?.toString();
}

/** A record that has failed several times has the headers of each failure. The last ones describe this dead letter. */
function lastOriginHeader({ headers }: Pick<Letter, 'headers'>): Letter['headers'][number] | undefined {
  return headers.findLast(([name]) => namesOrigin(name));
}

function isFromQueue(record: Pick<Letter, 'headers'>): boolean {
  return lastOriginHeader(record)?.[0] === `${QUEUE}topic`;
}

/** Returns the original partition, unless another program has written the letter, or the record was misplaced there. */
function partitionOf(record: Pick<Letter, 'headers'>): string | undefined {
  if (isFromQueue(record)) return headerOf(record, `${QUEUE}partition`);
  if (lastOriginHeader(record)?.[0] !== OWN_TOPIC) return undefined;
  return headerOf(record, 'x-exception-class') === MISPLACED_RECORD ? undefined : headerOf(record, PARTITION);
}

/** The group whose offsets record the progress of the redrives of a dead-letter topic. */
export function redriveGroup(topic: string): string {
  return `redrive.${topic}`;
}

/** Explains why a dead letter cannot be redriven: it was written without the content of its record. */
export function describeOmission(record: Letter): string | undefined {
  if (isFromQueue(record)) {
    const hasOwnHeader = record.headers.some(([name]) => !name.startsWith(QUEUE));
    if (record.key !== null || record.value !== null || hasOwnHeader) return undefined;
    const [offset, partition] = ['offset', 'partition'].map((name) => Number(headerOf(record, `${QUEUE}${name}`)));
    const original = `offset ${offset} of ${originOf(record)?.replace(/[^\w.-]/g, '?')}-${partition}`;
    return `the dead letter has no copy of its record, which is at ${original}`;
  }
  if (headerOf(record, 'x-omitted') === undefined || headerOf(record, 'x-exception-message') === undefined)
    return undefined;
  const reason = 'the record was too large for a dead letter, which lacks its value';
  if (headerOf(record, 'x-original-offset') === undefined) return reason; // An outbox event was never in a topic.
  const [offset, partition] = ['x-original-offset', PARTITION].map((name) => Number(headerOf(record, name)));
  return `${reason}; the original is offset ${offset} of ${originOf(record)?.replace(/[^\w.-]/g, '?')}-${partition}`;
}

/**
 * Builds the record that redrives a dead letter. It keeps its original partition if `topic` is its origin and still has
 * that partition, unless it was misplaced there. All headers are kept, and the redrive count is incremented.
 */
export function redrivenRecord(record: Letter, topic: string, partitions: number): RedrivenRecord {
  const partition = originOf(record) === topic ? partitionOf(record) : undefined;
  const isThere = partition !== undefined && /^\d+$/.test(partition) && Number(partition) < partitions;
  return {
    topic,
    ...(isThere && { partition: Number(partition) }),
    key: record.key,
    value: record.value,
    headers: [...record.headers.filter(([name]) => name !== COUNT), [COUNT, String(timesRedriven(record) + 1)]],
  };
}

/** Returns the value of the last header with this name. */
function headerOf({ headers }: Pick<Letter, 'headers'>, wanted: string): string | undefined {
  return headers.findLast(([name]) => name === wanted)?.[1]?.toString();
}
