import { randomBytes } from 'node:crypto';
import type { Cluster, ConsumerRecord, Producer } from '@moldau/client';
import { type Check, GLASS_TOPIC } from '@moldau/console';
import { HttpError } from '@moldau/operations';

/** The sequence number in a test record's value, and the offset at which the record was read or acknowledged. */
interface Numbered {
  readonly number: number;
  readonly offset: number;
}

const PARTITION = { topic: GLASS_TOPIC, partition: 0 };
/**
 * The key of every record. If the topic's last record has another key, the topic is someone else's and is left alone.
 */
const KEY = 'moldau-glass';
const EVERY_MS = 100;
/** Writing stops after this time, because the page may have been closed. */
const DURATION_MAX_MS = 3_600_000;
/** A longer gap between acknowledgments is shown in the timeline. */
const GAP_MS = 300;
const READING_MS = 15_000;

/**
 * Implements the Write and Check buttons of the Glass, the console's replication page. It produces with `acks=all`, and
 * verifies that the acknowledged records can be read back.
 */
export class GlassWriter {
  readonly #connect: () => Promise<Cluster>;
  readonly #seen: (text: string) => void;
  /** Distinguishes this process's records from those of an earlier `moldau up`. */
  readonly #run = randomBytes(4).toString('hex');
  #acknowledged: Numbered[] = [];
  #topicId: string | undefined;
  #writing: { readonly timer: NodeJS.Timeout; readonly client: Cluster } | undefined;
  #sent = 0;
  #settled = 0;
  #lastAckAt: number | undefined;

  constructor(connect: () => Promise<Cluster>, seen: (text: string) => void) {
    this.#connect = connect;
    this.#seen = seen;
  }

  get state(): { readonly writing: boolean; readonly acknowledged: number; readonly waiting: number } {
    const waiting = this.#sent - this.#settled;
    return { writing: this.#writing !== undefined, acknowledged: this.#acknowledged.length, waiting };
  }

  /** Starts writing, and creates the topic if necessary. Calls must not overlap. */
  async start(): Promise<void> {
    if (this.#writing !== undefined) return;
    const client = await this.#connect();
    try {
      await this.#claimTopic(client);
    } catch (error) {
      await client.close();
      throw error;
    }
    const producer = client.producer({ acks: 'all', lingerMs: 0 });
    this.#lastAckAt = undefined;
    const end = performance.now() + DURATION_MAX_MS;
    const timer = setInterval(() => (performance.now() < end ? this.#send(producer) : this.stop()), EVERY_MS);
    this.#writing = { timer, client };
  }

  /** Stops writing. Records in flight can still be acknowledged. */
  stop(): void {
    clearInterval(this.#writing?.timer);
    void this.#writing?.client.close();
    this.#writing = undefined;
  }

  /** Reads back all records that have been acknowledged. */
  async check(): Promise<Check> {
    const acknowledged = [...this.#acknowledged];
    if (acknowledged.length === 0)
      throw new HttpError(
        409,
        'NOTHING_WRITTEN',
        'the Glass has no written records to check',
        'no record was acknowledged',
        'press Write first',
      );
    await using client = await this.#connect();
    const from = Math.max(0, acknowledged[0]!.offset);
    const read = (await readFrom(client, () => from)).flatMap(({ offset, value }) => {
      const [run, number] = String(value).split(' ');
      return run === this.#run ? { offset, number: Number(number) } : [];
    });
    return tally(acknowledged, read);
  }

  #send(producer: Producer): void {
    const number = ++this.#sent;
    const acknowledged = ({ offset }: { readonly offset: number }) => {
      const now = performance.now();
      const gapMs = Math.round(now - (this.#lastAckAt ?? now));
      this.#lastAckAt = now;
      if (gapMs >= GAP_MS) this.#seen(`acknowledged again after ${gapMs} ms`);
      this.#acknowledged.push({ number, offset });
    };
    const failed = ({ message }: Error) => {
      if (this.#writing !== undefined) this.#seen(`writing stopped: ${message}`);
      this.stop();
    };
    const send = async () => producer.send({ ...PARTITION, key: KEY, value: `${this.#run} ${number}` });
    void send()
      .then(acknowledged, failed)
      .finally(() => this.#settled++);
  }

  async #claimTopic(client: Cluster): Promise<void> {
    await client.admin.createTopic({ name: GLASS_TOPIC, partitions: 1 }).catch((error) => {
      if (error.error !== 'TOPIC_ALREADY_EXISTS') throw error;
    });
    const [last] = await readFrom(client, (end) => end - 1);
    if (last !== undefined && String(last.key) !== KEY)
      throw new HttpError(
        409,
        'TOPIC_IN_USE',
        `the Glass cannot write to topic ${GLASS_TOPIC}`,
        'it contains records from another producer',
        'produce with your own client, or delete that topic',
      );
    const id = (await client.admin.metadata({ topics: [GLASS_TOPIC] })).topics[0]?.id;
    if (id !== this.#topicId) this.#acknowledged = []; // the earlier records were deleted with their topic
    this.#topicId = id;
  }
}

/** Reads up to the current end. `first` returns the start offset, given the end offset. */
async function readFrom(client: Cluster, first: (end: number) => number): Promise<ConsumerRecord[]> {
  const offsetAt = async (at: 'beginning' | 'end') => {
    const { error, offset } = (await client.admin.listOffsets([{ ...PARTITION, at }]))[0]!;
    if (error !== undefined) throw error;
    return offset;
  };
  const end = await offsetAt('end');
  const from = Math.max(await offsetAt('beginning'), first(end));
  if (from >= end) return [];
  await using consumer = client.consumer({ assignments: [PARTITION], from: { offset: from } });
  const records: ConsumerRecord[] = [];
  const deadline = performance.now() + READING_MS;
  while ((consumer.position(PARTITION) ?? from) < end) {
    if (performance.now() > deadline)
      throw new HttpError(
        503,
        'LEADER_NOT_AVAILABLE',
        `${GLASS_TOPIC}-0 cannot be read`,
        'its leader does not respond',
        'start or heal its nodes',
      );
    for (const record of await consumer.poll({ timeoutMs: EVERY_MS })) records.push(record);
  }
  return records;
}

/** Counts the acknowledged records that were found, and those out of order. `read` must be in log order. */
export function tally(acknowledged: readonly Numbered[], read: readonly Numbered[]): Check {
  const offsetOf = new Map(read.toReversed().map(({ offset, number }) => [number, offset]));
  // The acknowledgment of a duplicate may have no offset.
  const isFound = ({ offset, number }: Numbered) =>
    offset < 0 ? offsetOf.has(number) : offsetOf.get(number) === offset;
  const found = acknowledged.filter(isFound).length;
  let [highest, disordered] = [0, 0];
  for (const { number } of read) {
    if (number <= highest) disordered++;
    else highest = number;
  }
  return { acknowledged: acknowledged.length, found, disordered };
}
