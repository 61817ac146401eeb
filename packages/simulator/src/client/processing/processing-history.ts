import { getOrCreate, partitionName } from '@moldau/core';
import { groupRecords } from '@moldau/kafka-protocol';
import type { Entry, StateFile, TaskRecords } from '@moldau/processing/internal';
import { decodeBatch, isControl } from '@moldau/records';
import { fail } from '../../checks/violation.ts';
import { type CommittedRecord, CommittedRecords } from '../../history/committed-records.ts';
import { CHANGELOGS, LATE_TOPIC, RESULTS, SHOP, TASKS_TOPIC } from './shop-topology.ts';

const OFFSETS_TOPIC = '__consumer_offsets';
export const OBSERVED_TOPICS: readonly string[] = [...CHANGELOGS, RESULTS.name, LATE_TOPIC, OFFSETS_TOPIC];

/** A record with its bytes as Latin-1 strings, like those of a state file. */
interface Logged {
  readonly status: Pick<CommittedRecord, 'offset' | 'visibility'>;
  readonly key: string;
  readonly value: string | undefined;
  readonly headers: ReadonlyMap<string, string>;
}

/** What a state file had of one changelog partition. */
interface Checkpoint {
  readonly log: string;
  readonly offset: number;
  readonly entries: readonly (readonly [string, Entry])[];
}

const check = (name: string) => ({ name, compared: 0 });
const offsetsOf = (task: number) => `the group's offsets of task ${task}`;

/** Compares the committed batches of the shop's topics with the model's results, and with the hosts' state files. */
export class ProcessingHistory {
  readonly #once = check('SP1 each record takes effect once');
  readonly #files = check('SP2 a state file has the committed state of its checkpoint');
  readonly #restored = check('SP3 a task continues from its last transaction');
  readonly #fenced = check('SP4 a transaction has an offset for each of its tasks');
  readonly #times = check('SP5 no time falls, and a timer fires once');
  readonly #windows = check('SP6 the input determines the windows and joins');
  readonly #letters = check('SP7 a record is processed, late or a dead letter');
  readonly #order = check("SP9 each key's records reach a step in the order of their stream time");
  readonly checks = [
    this.#once,
    this.#files,
    this.#restored,
    this.#fenced,
    this.#times,
    this.#windows,
    this.#letters,
    this.#order,
  ];
  readonly #expected: readonly string[];
  readonly #missing: Set<string>;
  readonly #logs = new Map<string, Logged[]>();
  readonly #progress = new Map<string, readonly number[]>();
  readonly #checkpoints: Checkpoint[] = [];

  constructor(expected: readonly string[]) {
    this.#expected = expected;
    this.#missing = new Set(expected);
  }

  get waitsFor(): string | undefined {
    const [first] = this.#missing;
    if (first !== undefined)
      return `${this.#letters.name}: ${this.#missing.size} results are missing, such as "${first}"`;
    const open = [...this.#logs].find(([, log]) => log.some(({ status }) => status.visibility === 'open transaction'));
    return open && `a transaction is open in ${open[0]}`;
  }

  /** Returns the listener for the committed batches of a partition. */
  follow(topic: string, partition: number): (batch: Buffer) => void {
    const committed = new CommittedRecords(false);
    const log = this.#log(partitionName({ topic, partition }));
    return (batch) => {
      const visible = new Set<Logged['status']>(committed.add(batch));
      for (const { offset, key, value, headers } of isControl(batch) ? [] : decodeBatch(batch)) {
        const status = committed.at(offset)!;
        const texts = new Map(headers.map(([name, bytes]) => [name, String(bytes)]));
        if (topic === OFFSETS_TOPIC) this.#addOffset(status, key!, value);
        else log.push({ status, key: key!.toString('latin1'), value: value?.toString('latin1'), headers: texts });
      }
      for (const record of log.filter(({ status }) => visible.has(status)))
        if (!CHANGELOGS.includes(topic)) this.#checkResult(lineOf(topic, record));
        else if (topic === TASKS_TOPIC && record.key === 'progress')
          this.#checkProgress(partition, JSON.parse(record.value!));
    };
  }

  /** The markers of its last transaction may not be written yet, so the file is compared at the end. */
  checkpointed(partition: number, file: StateFile): void {
    const { positions } = JSON.parse(file.checkpoint!);
    for (const topic of CHANGELOGS) {
      const log = partitionName({ topic, partition });
      this.#checkpoints.push({ log, offset: positions[log]?.offset ?? 0, entries: [...file.entries(topic)] });
    }
  }

  /** Called when no transaction is open. */
  checkAtRest(tasks: number): void {
    for (const checkpoint of this.#checkpoints) this.#checkFile(checkpoint);
    for (let task = 0; task < tasks; task++) this.#checkOffsets(task);
  }

  #log(name: string): Logged[] {
    return getOrCreate(this.#logs, name, () => []);
  }

  #visible(name: string): Logged[] {
    return this.#log(name).filter(({ status }) => status.visibility === 'visible');
  }

  #addOffset(status: Logged['status'], key: Buffer, value: Buffer | null): void {
    const record = groupRecords.decode(key, value);
    if (record?.type !== 'OffsetCommit' || record.key.group !== SHOP || record.key.topic !== TASKS_TOPIC) return;
    if (record.value === null) return;
    this.#log(offsetsOf(record.key.partition)).push({
      status,
      key: '',
      value: String(record.value.offset),
      headers: new Map(),
    });
  }

  #checkResult(line: string): void {
    const bySteps = {
      total: this.#once,
      timer: this.#times,
      window: this.#windows,
      join: this.#windows,
      price: this.#order,
      first: this.#order,
      sequence: this.#order,
    };
    const due = Object.entries(bySteps).find(([step]) => line.startsWith(step))?.[1] ?? this.#letters;
    due.compared++;
    if (this.#missing.delete(line)) return;
    fail(due, `"${line}" is committed${this.#expected.includes(line) ? ' twice' : ', but the model lacks it'}`);
  }

  #checkProgress(partition: number, progress: TaskRecords['progress']): void {
    for (const [topic, { times }] of progress) {
      const name = partitionName({ topic, partition });
      const before = this.#progress.get(name) ?? [];
      if (before.some((time, at) => times[at]! < time))
        fail(this.#times, `the times of ${name} fall from ${before} to ${times}`);
      this.#progress.set(name, times);
    }
  }

  #checkFile({ log, offset, entries }: Checkpoint): void {
    const below = this.#visible(log).filter(({ status }) => status.offset < offset);
    const last = [...new Map(below.map((record) => [record.key, record])).values()].filter(
      ({ value }) => value !== undefined,
    );
    const logged = new Set(
      last.map(({ key, value, headers }) => `${key}=${value}, timer ${headers.get('moldau.timer')}`),
    );
    const stored = new Set(entries.map(([key, { value, timerAt }]) => `${key}=${value}, timer ${timerAt}`));
    const [different] = logged.symmetricDifference(stored);
    this.#files.compared += logged.size;
    if (different !== undefined)
      fail(
        this.#files,
        `at offset ${offset} of ${log}, only the ${stored.has(different) ? 'file' : 'log'} has ${different}`,
      );
  }

  /** Each transaction writes a progress record, and commits the offset up to which the task knows its own records. */
  #checkOffsets(partition: number): void {
    const records = this.#visible(partitionName({ topic: TASKS_TOPIC, partition }));
    const written = records.flatMap(({ key, status }) => (key === 'progress' ? status.offset : []));
    const known = this.#visible(offsetsOf(partition)).map(({ value }) => Number(value));
    this.#fenced.compared += written.length;
    if (known.length < written.length)
      fail(this.#fenced, `task ${partition} has committed ${written.length} transactions, but ${known.length} offsets`);
    for (const [index, offset] of written.entries()) {
      const previous = written[index - 1] ?? -1;
      this.#restored.compared++;
      if (!known.some((position) => position > previous && position <= offset))
        fail(
          this.#restored,
          `task ${partition} has written offset ${offset}, with no committed position after ${previous}`,
        );
    }
  }
}

function lineOf(topic: string, { value, headers }: Logged): string {
  if (!headers.has('x-step')) return value!;
  return `${topic === LATE_TOPIC ? 'late' : 'failed'} ${JSON.parse(value!).id} in ${headers.get('x-step')}`;
}
