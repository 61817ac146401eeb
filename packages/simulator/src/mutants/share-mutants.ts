import type { Mutant } from './mutant.ts';

const states = 'share/src/partition/record-states.ts';
const partition = 'share/src/partition/share-partition.ts';
const acquisition = 'share/src/partition/acquisition.ts';
const log = 'share/src/partition/shared-log.ts';
const lease = 'share/src/state/state-lease.ts';
const letters = 'share/src/dead-letters/dead-letter-writer.ts';
const partitionLog = 'coordinator/src/group/share/share-partition-log.ts';
const store = 'coordinator/src/group/share/store-share-state.ts';

const model = { model: 'shares' } as const;
const seeds = { profile: 'queue' } as const;
const fetchTest = { test: 'simulator/src/scenarios/share-groups/share-fetch.test.ts' };
const failoverTest = { test: 'simulator/src/scenarios/share-groups/share-failover.test.ts' };
const accessTest = { test: 'broker/src/api/share/share-access.test.ts' };
const lettersTest = { test: 'simulator/src/scenarios/share-groups/dead-letters.test.ts' };
const groupsTest = { test: 'coordinator/src/group/share/share-groups.test.ts' };
const tieredTest = { test: 'simulator/src/scenarios/tiering/tiered-queue.test.ts' };
const logTest = { test: 'coordinator/src/group/share/share-partition-log.test.ts' };
const statesTest = { test: 'share/src/partition/record-states.test.ts' };

function mutant(id: number, name: string, by: Partial<Mutant>, file: string, from: string, to: string): Mutant {
  return { id, name, edits: [{ file, from, to }], ...by };
}

/** Bugs in share groups. */
// biome-ignore format: one line for the bug, and one for its edit
export const shareMutants: readonly Mutant[] = [
  mutant(321, 'a write of a share-partition that has timed out is replaced by the next changes', model,
    lease, 'if (this.#write === undefined && holder.hasChanges) {', 'if (holder.hasChanges) { if (this.#write) this.#sequence--;'),
  mutant(322, 'a repeated accept is confirmed while the first is still being written', model,
    lease, 'this.#waiters : this.#write?.waiters;', 'this.#waiters : undefined;'),
  mutant(323, 'the coordinator takes the write of a deposed share-partition leader', model,
    store, 'if (header.leaderEpoch !== leaderEpoch || header.writerEpoch !== writerEpoch) return FENCED;', ''),
  mutant(332, 'an acknowledgement is confirmed before it is stored', seeds,
    partition, 'else stopWaiting = this.#lease.whenStored(finish);', 'else finish();'),
  mutant(335, 'a share group receives aborted records under read_committed', seeds,
    acquisition, '!isAborted && ', ''),
  { id: 336, name: 'the offsets of an empty batch are acquired', ...fetchTest, edits: [
    { file: acquisition, from: ' && recordCountOf(piece, at) > 0;', to: ';' },
    { file: log, from: 'if (recordCountOf(batch) > last', to: 'if (recordCountOf(batch) === 0 || recordCountOf(batch) > last' },
  ] },
  mutant(337, 'a released record that compaction has removed is never finished', fetchTest,
    acquisition, 'this.#states.skip(cursor, hasRecords', 'this.#states.skip(Math.max(cursor, this.#states.endOffset), hasRecords'),
  mutant(338, 'a share-partition does not follow the log start offset', fetchTest,
    partition, 'states.startOffset < log.startOffset ?', 'states.startOffset < 0 ?'),
  mutant(339, 'a share group begins at the end of a partition that was added later', groupsTest,
    store, 'topic.partitions.includes(partition)', 'partition >= 0'),
  mutant(340, 'a record that crashes its consumer is delivered with others', fetchTest,
    states, 'value.lostDeliveries + Number(isLost)', 'value.lostDeliveries'),
  mutant(341, 'a dead letter is written before the Archiving state is committed', model,
    letters, 'this.#lease.whenStored(() => this.#write(failed));', 'this.#write(failed);'),
  mutant(342, 'a record is finished although its dead letter has failed', seeds,
    letters, 'else return this.#retry(error.errorMessage);', 'else return this.#finish(written);'),
  mutant(343, 'dead letters go to a topic that has not allowed them', lettersTest,
    'share/src/dead-letters/dead-letter-topics.ts', 'if (accepts || ', 'if (accepts !== undefined || '),
  mutant(344, "a record's delay follows the wall clock of the next leader without a limit", statesTest,
    states, 'Math.min(dueTime - wall, delayMs)', 'dueTime - wall'),
  mutant(345, 'an empty share group expires', groupsTest,
    'coordinator/src/group/offset-expiry.ts', "if (group.type === 'share') return [];", ''),
  mutant(346, 'a consumer group takes over an empty share group', groupsTest,
    'coordinator/src/group/group-shard.ts', "group?.type === 'share' ?", "group?.type === 'share' && group.hasMembers ?"),
  mutant(347, "a share-partition's updates reuse a slot without a snapshot", logTest,
    partitionLog, 'this.#nextSlot = key.slot + 1;', 'this.#nextSlot = (key.slot + 1) % SLOTS;'),
  mutant(348, 'a waiting share fetch keeps a permission that was revoked', accessTest,
    'broker/src/api/share/share-fetch.ts', 'name !== undefined && authorizer.permissions.may(READ, AclResource.TOPIC, name)', 'name !== undefined'),
  mutant(349, "a leader serves a share group before it has applied the group's configs", failoverTest,
    partition, 'if (!this.#owner.hasCurrentSettings) return;', ''),
  mutant(376, 'a share group takes the records that are only in the object store for deleted', tieredTest,
    log, 'return this.#partition.logStartOffset;', 'return this.localStartOffset;'),
  mutant(377, 'a dead letter omits a record that is not downloaded yet', tieredTest,
    'share/src/dead-letters/record-lookup.ts', ' || (log.isRemote(offset) && read.next <= offset)', ''),
  mutant(378, 'a remote record that cannot be read holds up the local records of a share group', tieredTest,
    acquisition, 'this.isIsolated ? undefined : this.#next(this.#log.localStartOffset)', 'undefined'),
  mutant(379, 'a share-partition is compared with the local log alone', tieredTest,
    log, 'if (remote === undefined) return divergence(log,', 'if (remote !== null) return divergence({ ...log, startOffset: this.startOffset, endOffsetForEpoch: (epoch) => log.endOffsetForEpoch(epoch) },'),
  mutant(380, 'a coordinator reminds a leader of waiting dead letters only once', lettersTest,
    'coordinator/src/group/share/share-groups.ts', "      this.#scheduleReminder(groupId);\n      effects", '      effects'),
  mutant(381, 'a reset drops the dead letters that wait', lettersTest,
    'coordinator/src/group/share/share-offsets.ts', 'owedDeadLetters(log?.state, endOffset)', '[]'),
  mutant(382, 'createQueue moves the start of a partition that was added later', groupsTest,
    'coordinator/src/group/share/share-group.ts', 'partitions.includes(partition) === false', 'partitions.length === -1'),
  mutant(383, 'a group is deleted although dead letters wait', lettersTest,
    'coordinator/src/group/share/waiting-dead-letters.ts', 'if (records === 0 || ', 'if (records >= 0 || '),
  mutant(384, 'the crash of a set of suspects takes all of them to the delivery limit', failoverTest,
    states, ' && !isExcused)', ')'),
  mutant(385, "a share-partition's update replaces the one in its slot without including it", logTest,
    partitionLog, 'markChanged(this.#lastChanged, this.header, value);', ''),
  mutant(386, "a group's dead letters are directed without Read on its topics", { test: 'broker/src/api/share/authorize-dead-letters.test.ts' },
    'broker/src/api/share/authorize-dead-letters.ts', '(topicId) => auth.image.topics.has(topicId)', '() => false'),
  mutant(387, "a record's lock expires before its time", seeds,
    states, 'instantAfter(now, this.#host.settings.lockDurationMs)', 'instantAfter(now, this.#host.settings.lockDurationMs / 4)'),
];
