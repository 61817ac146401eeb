import { Errors, type Ports } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { nextOffset } from '@moldau/records';
import type { CommittedHistory } from '../../checks/remote/committed-history.ts';
import type { RemoteChecks } from '../../checks/remote/remote-checks.ts';
import { ViolationError } from '../../checks/violation.ts';
import { sleep } from '../sleep.ts';
import type { Fetched, LeaderClient, Place } from './leader-client.ts';

interface Query extends Place {
  readonly from: number;
  readonly isCommitted: boolean;
}

const PAUSE_MS = 400;
/** How often a reader fetches the same offset before it seeks elsewhere. */
const ATTEMPTS = 4;

/** TS3: seeks to old offsets of a topic whose records are never deleted, and compares what it gets with their history. */
export class HistoryReader {
  readonly name = 'TS3 the store gives the same records and aborted transactions';
  /** The reads below the leader's local start. */
  compared = 0;
  isStopped = false;
  readonly #image: ClusterImage;
  readonly #checks: RemoteChecks;
  readonly #localStartOf: (place: Place) => number;

  constructor(image: ClusterImage, checks: RemoteChecks, localStartOf: (place: Place) => number) {
    this.#image = image;
    this.#checks = checks;
    this.#localStartOf = localStartOf;
  }

  async run(ports: Ports, client: LeaderClient, topicName: string): Promise<void> {
    const { random } = ports;
    while (!this.isStopped) {
      await sleep(ports, random.next() * 2 * PAUSE_MS);
      const topic = this.#image.topicNamed(topicName);
      const partition = random.integer(topic?.partitions.length ?? 1);
      const history = topic && this.#checks.historyOf(topic.id, partition);
      if (history === undefined || history.endOffset === 0) continue;
      const query = {
        topic: topicName,
        partition,
        from: random.integer(history.endOffset),
        isCommitted: random.next() < 0.5,
      };
      const lastFetchedEpoch = random.next() < 0.5 ? history.epochAt(query.from - 1) : -1;
      const options = { isCommitted: query.isCommitted, lastFetchedEpoch, maxBytes: 200 + random.integer(5000) };
      for (let attempt = 0, isServed = false; attempt < ATTEMPTS && !isServed; attempt++) {
        const isRemote = query.from < this.#localStartOf(query);
        const fetched = await client.fetch(query, query.from, options);
        const problem = difference(query, fetched, history);
        if (problem !== undefined)
          throw new ViolationError({
            check: this.name,
            what: `a fetch of ${topicName}-${partition} at offset ${query.from} ${problem}`,
          });
        isServed = fetched.batches.length > 0;
        if (isServed && isRemote) this.compared++;
      }
    }
  }
}

function difference({ from, isCommitted }: Query, fetched: Fetched, history: CommittedHistory): string | undefined {
  const { error, batches, divergesAt, logStartOffset } = fetched;
  if (error === Errors.OFFSET_OUT_OF_RANGE || error === Errors.CORRUPT_MESSAGE) return `fails with error ${error}`;
  if (error !== Errors.NONE) return undefined;
  if (divergesAt !== undefined) return `learns that the log diverges at ${divergesAt}`;
  if (logStartOffset > 0) return `learns that the log starts at ${logStartOffset}`;
  if (batches.length === 0) return undefined;
  const next = nextOffset(batches.at(-1)!);
  if (!Buffer.concat(batches).equals(Buffer.concat(history.between(from, next))))
    return 'returns other batches than were committed';
  if (!isCommitted) return undefined;
  const aborted = history.transactionsWithin(from, next).filter(({ isAborted }) => isAborted);
  // A replica that has rebuilt its index knows only where a transaction begins on its disk, which drops the same records.
  const describe = (all: Fetched['aborted']) =>
    String(all.map(({ producerId, firstOffset }) => `${producerId}@${Math.max(firstOffset, from)}`).sort());
  const [given, logged] = [describe(fetched.aborted), describe(aborted)];
  return given === logged ? undefined : `lists the aborted transactions [${given}] instead of [${logged}]`;
}
