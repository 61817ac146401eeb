import { type MirroredTopic, type MirrorTruth, truthOf } from '../../checks/mirror/partition-truth.ts';
import { fail } from '../../checks/violation.ts';
import type { CommandProcess, OperatorShell } from './operator-shell.ts';
import { readCopy } from './read-copy.ts';

const FETCH_BYTES = [1 << 20];

/**
 * A group that exists only in this cluster. It reads a mirror topic to its end and commits, also before a cut, and must
 * then get the records that replace the discarded ones (MI7).
 */
export class LocalGroup {
  readonly #truth: MirrorTruth;
  readonly #shell: OperatorShell;
  /** What the group has read at each offset, by topic id and partition. */
  readonly #read = new Map<string, Map<number, string>>();
  #generation = 0;

  constructor(truth: MirrorTruth, shell: OperatorShell) {
    this.#truth = truth;
    this.#shell = shell;
  }

  async read(topic: MirroredTopic): Promise<void> {
    const cuts = () => String(truthOf(this.#truth, topic).map(({ cutEpoch }) => cutEpoch));
    const before = cuts();
    // MI7 holds once the coordinator and the leader know of a cut.
    if (!truthOf(this.#truth, topic).every(({ isKnownToAll }) => isKnownToAll)) return;
    const isSame = () => cuts() === before;
    const state = { isCommitting: false };
    const isCommitted = await this.#shell.run((own) => this.#readAndCommit(own, topic, isSame, state));
    if (!state.isCommitting || (isCommitted && isSame())) return;
    // The commit may take effect after a cut, as that of a consumer which was not restarted. Another group takes over.
    this.#generation++;
    this.#read.clear();
  }

  async #readAndCommit(
    { admin, client, ports }: CommandProcess,
    { name: topic, topicId, partitions }: MirroredTopic,
    isSame: () => boolean,
    state: { isCommitting: boolean },
  ): Promise<boolean> {
    const [group, connected] = [`local readers ${this.#generation}`, client()];
    const committed = await admin.groupOffsets(group);
    const ends = [];
    for (const { partition } of partitions) {
      const { values, endOffset } = await readCopy(connected, { topic, partition }, ports.random, FETCH_BYTES);
      if (!isSame()) return false;
      const position = committed.find((each) => each.topic === topic && each.partition === partition)?.offset ?? 0;
      const earlier = this.#read.get(`${topicId} ${partition}`) ?? new Map<number, string>();
      for (const [offset, value] of values) {
        if (offset >= position) earlier.set(offset, value);
        if ((earlier.get(offset) ?? value) === value) continue;
        const what = `group '${group}' continues at offset ${position} of ${topic}-${partition}, and never gets the record that a cut has put at offset ${offset}`;
        fail('MI7 a group skips no record', what);
      }
      this.#read.set(`${topicId} ${partition}`, earlier);
      if (values.size > 0) ends.push({ topic, partition, offset: endOffset });
    }
    if (ends.length === 0) return false;
    state.isCommitting = true;
    const results = await admin.alterGroupOffsets(group, ends);
    this.#truth.world.observed('mirror read by a group');
    return results.every(({ error }) => error === undefined);
  }
}
