import type { Mutant } from './mutant.ts';

const READS_TEST = 'simulator/src/scenarios/tiering/tiered-reads.test.ts';
const REPLICAS_TEST = 'simulator/src/scenarios/tiering/tiered-replicas.test.ts';
const DELETION_TEST = 'simulator/src/scenarios/tiering/tiered-deletion.test.ts';
const RESTORE_TEST = 'simulator/src/scenarios/tiering/tiered-restore.slow.test.ts';
const UPLOADS_TEST = 'simulator/src/scenarios/tiering/tiered-uploads.test.ts';
const CONTROLLER_TEST = 'controller/src/remote/remote-control.test.ts';
const CACHE_TEST = 'tiering/src/read/remote-cache.test.ts';

/** Bugs in tiered storage. */
export const tieringMutants: readonly Mutant[] = [
  {
    id: 350,
    name: 'a download is made and kept although its readers have gone',
    edits: [{ file: 'tiering/src/read/downloads.ts', from: 'miss.polledAt! < UNWANTED_MS', to: 'miss.polledAt! >= 0' }],
    test: 'tiering/src/read/downloads.test.ts',
  },
  {
    id: 351,
    name: 'a chunk that was only read ahead keeps a reader waiting',
    edits: [{ file: 'tiering/src/read/remote-cache.ts', from: 'if (isReadAhead) this', to: 'if (false) this' }],
    test: CACHE_TEST,
  },
  {
    id: 400,
    name: 'records above the last stable offset are uploaded',
    edits: [
      {
        file: 'tiering/src/leader/upload-schedule.ts',
        from: 'const stable = log.lastStableOffset;',
        to: 'const stable = log.highWatermark;',
      },
    ],
    test: READS_TEST,
  },
  {
    id: 401,
    name: 'an index lists only the transactions whose abort marker is in its segment',
    edits: [
      {
        file: 'tiering/src/leader/segment-upload.ts',
        from: 'encodeIndex({ chunks, aborted })',
        to: 'encodeIndex({ chunks, aborted: aborted.filter((each) => each.lastOffset < endOffset) })',
      },
    ],
    test: READS_TEST,
  },
  {
    id: 402,
    name: 'a new leader uploads from the start of its own segment',
    edits: [
      {
        file: 'tiering/src/leader/leader-task.ts',
        from: '{ from, upTo, state, epochs, pauseMs }',
        to: '{ from: this.#context.replica.tiering.segments.findLast((each) => each.baseOffset <= from).baseOffset, upTo, state, epochs, pauseMs }',
      },
    ],
    test: REPLICAS_TEST,
  },
  {
    id: 403,
    name: 'a deposed leader may commit a pointer',
    edits: [
      {
        file: 'controller/src/remote/remote-control.ts',
        from: 'partition.leader !== request.brokerId || partition.leaderEpoch !== request.leaderEpoch',
        to: 'false',
      },
    ],
    test: CONTROLLER_TEST,
  },
  {
    id: 404,
    name: 'a repeated commit of the same pointer is rejected',
    edits: [
      {
        file: 'controller/src/remote/remote-control.ts',
        from: 'isDeepStrictEqual({ ...current }, pointer)',
        to: 'false',
      },
    ],
    test: CONTROLLER_TEST,
  },
  {
    id: 405,
    name: 'a leader deletes its manifest when its commit gets no response',
    edits: [
      {
        file: 'tiering/src/leader/pointer-writer.ts',
        from: 'await lifetime.sleep(RETRY_MS);',
        to: 'await tier.store.delete([pointer.manifestKey]);',
      },
    ],
    test: DELETION_TEST,
  },
  {
    id: 406,
    name: 'a sweep deletes the objects of later leader epochs',
    edits: [{ file: 'tiering/src/leader/find-garbage.ts', from: ' || parsed.leaderEpoch > leaderEpoch', to: '' }],
    test: DELETION_TEST,
  },
  {
    id: 407,
    name: 'no sweep follows a failed upload',
    edits: [
      { file: 'tiering/src/leader/sweeper.ts', from: '      this.sweepSoon();\n', to: '' },
      { file: 'tiering/src/leader/leader-context.ts', from: 'context.putFailed();', to: '' },
    ],
    test: DELETION_TEST,
  },
  {
    id: 408,
    name: 'an expired segment is deleted at once',
    edits: [{ file: 'tiering/src/leader/sweeper.ts', from: '.since >= delayMs', to: '.since >= 0' }],
    test: DELETION_TEST,
  },
  {
    id: 409,
    name: 'retention.bytes counts the local copies of uploaded records',
    edits: [
      {
        file: 'tiering/src/leader/total-retention.ts',
        from: 'bytesFrom(pointer.endOffset)',
        to: 'bytesFrom(replica.log.startOffset)',
      },
    ],
    test: DELETION_TEST,
  },
  {
    id: 410,
    name: 'remote retention trusts a clock that has jumped',
    edits: [
      {
        file: 'tiering/src/leader/total-retention.ts',
        from: 'tier.host.logs.retentionTime',
        to: 'tier.host.clock.wall()',
      },
    ],
    test: DELETION_TEST,
  },
  {
    id: 411,
    name: 'a tiered log applies cleanup.policy by itself',
    edits: [
      {
        file: 'replication/src/remote/remote-log.ts',
        from: "return { ...settings, 'cleanup.policy': [] };",
        to: 'return settings;',
      },
    ],
    test: DELETION_TEST,
  },
  {
    id: 412,
    name: 'the prefix of a deleted topic is emptied only once',
    edits: [
      {
        file: 'tiering/src/prefix-deletions.ts',
        from: 'if (passes === undefined) this.#passes.set(remoteId, this.#furtherPasses());\n    else if (passes.length > 1)',
        to: 'if (false)',
      },
    ],
    test: DELETION_TEST,
  },
  {
    id: 413,
    name: 'a leader uploads after its broker session has ended',
    edits: [
      { file: 'tiering/src/leader/leader-context.ts', from: 'clock.now() - lifecycle.confirmedAt >=', to: '0 >=' },
    ],
    test: DELETION_TEST,
  },
  {
    id: 414,
    name: 'a topic that is tiered again keeps its prefix',
    edits: [
      {
        file: 'controller/src/remote/tiered-topics.ts',
        from: 'const remoteId = drawRemoteId(this.#random);',
        to: 'const remoteId = topicId;',
      },
    ],
    test: CONTROLLER_TEST,
  },
  {
    id: 415,
    name: 'a recovered cluster goes on owning the old prefixes',
    edits: [{ file: 'controller/src/quorum-controller.ts', from: ', ...borrowOldPrefixes(image, random)]', to: ']' }],
    test: CONTROLLER_TEST,
  },
  {
    id: 416,
    name: 'the deletion of a topic empties all prefixes',
    edits: [
      {
        file: 'tiering/src/store/empty-prefix.ts',
        from: 'await deletePages(topicPrefix(remoteId));',
        to: "await deletePages('topics/');",
      },
    ],
    test: RESTORE_TEST,
  },
  {
    id: 417,
    name: 'a commit does not check the marker again',
    edits: [{ file: 'tiering/src/leader/manifest-writer.ts', from: 'await tier.marker.verify();', to: '' }],
    test: REPLICAS_TEST,
  },
  {
    id: 418,
    name: 'local retention does not wait for the marker',
    edits: [{ file: 'tiering/src/replica/local-retention.ts', from: ' || !tier.marker.isVerified', to: '' }],
    test: REPLICAS_TEST,
  },
  {
    id: 419,
    name: 'a replica starts at the remote end without the producers',
    edits: [{ file: 'tiering/src/replica/replica-reset.ts', from: 'await readState(store, last)', to: 'emptyState()' }],
    test: REPLICAS_TEST,
  },
  {
    id: 420,
    name: "a replica's start at the remote end is durable before its producers are",
    edits: [
      {
        file: 'storage/src/log/log.ts',
        from: 'resetting ? UNSEEDED : { pendingMarkers }',
        to: '{ pendingMarkers }',
      },
    ],
    test: REPLICAS_TEST,
  },
  {
    id: 421,
    name: 'an upload forgets the producers of earlier segments',
    edits: [
      {
        file: 'tiering/src/leader/leader-task.ts',
        from: 'await this.#stateAt(from, earlier?.last)',
        to: 'emptyState()',
      },
    ],
    test: REPLICAS_TEST,
  },
  {
    id: 422,
    name: 'a leader whose log ends below the remote end serves from it',
    edits: [
      {
        file: 'tiering/src/replica/replica-reset.ts',
        from: 'if (!willLead && !isDemanded && !maySkip)',
        to: 'if (!isDemanded && !maySkip)',
      },
    ],
    test: REPLICAS_TEST,
  },
  {
    id: 423,
    name: 'a leader leaves the transactions open that were open at the remote end',
    edits: [{ file: 'tiering/src/leader/leader-task.ts', from: 'of replica.tiering.missingMarkers()', to: 'of []' }],
    test: REPLICAS_TEST,
  },
  {
    id: 424,
    name: "a follower below the leader's local start is not sent to the remote end",
    edits: [
      {
        file: 'tiering/src/replica/remote-replica.ts',
        from: 'if (logEndOffset < localStart) return true;',
        to: 'if (logEndOffset < localStart) return false;',
      },
    ],
    test: REPLICAS_TEST,
  },
  {
    id: 425,
    name: 'old leader epochs are looked up only in the local log',
    edits: [
      { file: 'tiering/src/replica/remote-replica.ts', from: 'if (local.epoch !== NO_EPOCH || ', to: 'if (true || ' },
    ],
    test: READS_TEST,
  },
  {
    id: 426,
    name: 'the end of a download does not wake the fetch',
    edits: [
      {
        file: 'tiering/src/replica/remote-replica.ts',
        from: "() => this.partition.changed('download')",
        to: '() => {}',
      },
    ],
    test: READS_TEST,
  },
  {
    id: 427,
    name: 'a missing object counts as a missing offset',
    edits: [
      {
        file: 'tiering/src/read/downloads.ts',
        from: 'miss.error = error;',
        to: 'miss.error = error === Errors.KAFKA_STORAGE_ERROR ? Errors.OFFSET_OUT_OF_RANGE : error;',
      },
    ],
    test: READS_TEST,
  },
  {
    id: 428,
    name: 'a chunk may be evicted before it was read',
    edits: [
      {
        file: 'tiering/src/read/remote-cache.ts',
        from: '{ first: 2000, again: 30_000 }',
        to: '{ first: 0, again: 0 }',
      },
    ],
    test: CACHE_TEST,
  },
  {
    id: 429,
    name: 'a downloaded chunk is not verified',
    edits: [{ file: 'tiering/src/store/stored-objects.ts', from: ' || crc32c(own) !== chunk.crc', to: '' }],
    test: READS_TEST,
  },
  {
    id: 430,
    name: 'local retention deletes records before their commit',
    edits: [
      {
        file: 'tiering/src/replica/local-retention.ts',
        from: 'Math.min(expiredBelow, remoteEnd, ',
        to: 'Math.min(expiredBelow, ',
      },
    ],
    test: REPLICAS_TEST,
  },
  {
    id: 431,
    name: 'a pointer is committed before the last part has arrived',
    edits: [{ file: 'tiering/src/leader/segment-upload.ts', from: 'await Promise.all(this.#puts);', to: '' }],
    test: DELETION_TEST,
  },
  {
    id: 432,
    name: 'a new follower waits for the store although the leader has all records',
    edits: [
      {
        file: 'tiering/src/replica/replica-reset.ts',
        from: ' && this.#failures === 0 && !this.#tier.store.isFailing',
        to: '',
      },
    ],
    test: REPLICAS_TEST,
  },
  {
    id: 433,
    name: "a restored topic keeps the old cluster's producers",
    edits: [
      { file: 'tiering/src/replica/replica-reset.ts', from: 'topic.restoredEpoch !== NO_EPOCH &&', to: 'false &&' },
    ],
    test: RESTORE_TEST,
  },
  {
    id: 434,
    name: "a restored topic's leader epochs begin at 0",
    edits: [
      {
        file: 'tiering/src/admin/restore-topic.ts',
        from: 'maxOf(found.map(({ leaderEpoch }) => leaderEpoch)) + 1',
        to: '0',
      },
    ],
    test: RESTORE_TEST,
  },
  {
    id: 435,
    name: 'retention deletes borrowed objects',
    edits: [
      {
        file: 'tiering/src/leader/find-garbage.ts',
        from: '({ remoteId }) => owned.includes(remoteId)',
        to: '() => true',
      },
    ],
    test: RESTORE_TEST,
  },
  {
    id: 436,
    name: 'the deletion of a topic empties a prefix that a restored topic borrows',
    edits: [{ file: 'metadata/src/remote-image.ts', from: '!borrowed.has(remoteId)', to: 'true' }],
    test: RESTORE_TEST,
  },
  {
    id: 437,
    name: 'a recovered cluster goes on to delete a prefix that is still borrowed',
    edits: [
      {
        file: 'controller/src/remote/remote-control.ts',
        from: 'remoteDeletionRecord(remoteId, true))]',
        to: 'remoteDeletionRecord(remoteId, false))]',
      },
    ],
    test: CONTROLLER_TEST,
  },
  {
    id: 438,
    name: 'a restore takes an older manifest without a word',
    edits: [{ file: 'tiering/src/admin/find-partition.ts', from: 'if (key === newestKey) damage =', to: 'damage =' }],
    test: RESTORE_TEST,
  },
  {
    id: 439,
    name: 'a prefix supersedes one that has later records',
    edits: [
      { file: 'tiering/src/admin/list-stored-topics.ts', from: 'return reached.every(Boolean);', to: 'return true;' },
    ],
    test: RESTORE_TEST,
  },
  {
    id: 442,
    name: 'local retention deletes records that are not flushed',
    edits: [
      {
        file: 'tiering/src/replica/local-retention.ts',
        from: 'log.highWatermark, log.flushedOffset)',
        to: 'log.highWatermark)',
      },
      { file: 'tiering/src/replica/local-retention.ts', from: ' || log.flushedOffset < expiredBelow', to: '' },
    ],
    test: UPLOADS_TEST,
  },
];
