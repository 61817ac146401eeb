import type { Mutant } from './mutant.ts';

const MOVE_TEST = 'storage/src/move/replica-move.slow.test.ts';
const DIRECTORY_TEST = 'storage/src/directory/directory-set.test.ts';
const CONTROLLER_TEST = 'controller/src/partitions/offline-replicas.test.ts';

/** Bugs in the handling of several log directories: moves between them, and their failure. */
export const logDirMutants: readonly Mutant[] = [
  {
    id: 211,
    name: 'a moved replica changes its directory before the copy is flushed',
    edits: [
      {
        file: 'storage/src/move/replica-copy.ts',
        from: '      await fdatasync(file);\n    } finally {',
        to: '    } finally {',
      },
    ],
    test: MOVE_TEST,
  },
  {
    id: 212,
    name: 'a move deletes the source before the checkpoint is flushed',
    edits: [
      {
        file: 'storage/src/move/replica-move.ts',
        from: 'await target.checkpoints.flush(log.checkpoint);',
        to: 'target.checkpoints.write([log.checkpoint]);',
      },
    ],
    test: MOVE_TEST,
  },
  {
    id: 213,
    name: 'a move does not flush the rename of its copy',
    edits: [
      {
        file: 'storage/src/move/replica-copy.ts',
        from: 'this.#installedPath);\n    await files.syncDirectory(path);\n  }\n\n  /** Removes',
        to: 'this.#installedPath);\n  }\n\n  /** Removes',
      },
    ],
    test: MOVE_TEST,
  },
  {
    id: 214,
    name: 'a truncation does not restart the copy of a move',
    edits: [
      {
        file: 'storage/src/move/replica-copy.ts',
        from: 'this.#generation === this.#log.generation',
        to: 'this.#generation !== undefined',
      },
    ],
    test: MOVE_TEST,
  },
  {
    id: 215,
    name: 'a move omits the records that arrived during its last round',
    edits: [
      {
        file: 'storage/src/move/replica-copy.ts',
        from: '      await this.#copyBatches(segment, () => Promise.resolve());',
        to: '      if (this.#bytesOf(segment) === 0) await this.#copyBatches(segment, () => Promise.resolve());',
      },
    ],
    profile: 'log-dirs',
  },
  {
    id: 216,
    name: 'a move writes a new segment over the copy of a deleted one',
    edits: [
      {
        file: 'storage/src/move/replica-copy.ts',
        from: 'if (earlier !== undefined && earlier.source !== segment) await this.#remove(earlier);',
        to: '',
      },
    ],
    test: MOVE_TEST,
  },
  {
    id: 217,
    name: 'a replica that is being deleted completes its move',
    edits: [
      { file: 'storage/src/move/replica-copy.ts', from: 'this.isCanceled || isDeleting ||', to: 'this.isCanceled ||' },
    ],
    test: MOVE_TEST,
  },
  {
    id: 218,
    name: 'an offline replica is created empty in another directory',
    edits: [
      {
        file: 'replication/src/offline-replicas.ts',
        from: '    if (replica === undefined) return false;',
        to: '    if (replica === undefined || offline.includes(this.#nodeId)) this.discard(topicId, partition);\n    if (replica === undefined || offline.includes(this.#nodeId)) return false;',
      },
    ],
    test: 'replication/src/offline-replicas.test.ts',
  },
  {
    id: 219,
    name: 'an offline replica stays in the ISR',
    edits: [
      {
        file: 'controller/src/partitions/partition-change.ts',
        from: 'available(id) && !offline.includes(id);',
        to: 'available(id);',
      },
    ],
    profile: 'log-dirs',
  },
  {
    id: 220,
    name: 'an offline replica counts as lost',
    edits: [
      {
        file: 'controller/src/partitions/partition-control.ts',
        from: '{ offline: id }, this.available',
        to: '{ offline: id, lost: id }, this.available',
      },
    ],
    test: CONTROLLER_TEST,
  },
  {
    id: 221,
    name: 'a registration without the disk brings its replicas online',
    edits: [
      {
        file: 'controller/src/brokers/broker-registration-control.ts',
        from: 'mayMark ? { offline: id } :',
        to: 'mayMark ? { online: id } :',
      },
    ],
    test: CONTROLLER_TEST,
  },
  {
    id: 222,
    name: 'the balancer releases an offline member of the ELR',
    edits: [
      {
        file: 'controller/src/partitions/partition-control.ts',
        from: ' || partition.elr.includes(id);\n    return isNeeded',
        to: ';\n    return isNeeded',
      },
      { file: 'controller/src/balancer/offline-healing.ts', from: '!state.elr.includes(id) && ', to: '' },
    ],
    test: CONTROLLER_TEST,
  },
  {
    id: 223,
    name: 'a partition is given up although an offline replica may have its records',
    edits: [
      {
        file: 'controller/src/nodes/last-copies.ts',
        from: 'brokers.isUp(id) && !offline.includes(id)',
        to: 'brokers.isUp(id)',
      },
    ],
    test: CONTROLLER_TEST,
  },
  {
    id: 224,
    name: 'an unmounted disk is taken for a new one',
    edits: [
      {
        file: 'storage/src/directory/attach-directories.ts',
        from: 'here.mountPoint !== mountPoint &&',
        to: 'false &&',
      },
    ],
    test: DIRECTORY_TEST,
  },
  {
    id: 225,
    name: 'a log directory of another node is accepted',
    edits: [
      { file: 'storage/src/directory/attach-directories.ts', from: 'marker.homeId !== stored?.homeId', to: 'false' },
    ],
    test: DIRECTORY_TEST,
  },
  {
    id: 226,
    name: 'a failed directory takes the replicas of the others offline',
    edits: [
      { file: 'storage/src/directory/log-manager.ts', from: '.filter((log) => log.directory === directory);', to: ';' },
    ],
    test: DIRECTORY_TEST,
  },
  {
    id: 227,
    name: 'a shutdown with a failed directory counts as clean',
    edits: [
      {
        file: 'storage/src/directory/log-manager.ts',
        from: 'if (this.#online.length < this.#all.length) return;',
        to: '',
      },
    ],
    test: DIRECTORY_TEST,
  },
  {
    id: 228,
    name: 'a broker whose offline replicas are not confirmed keeps serving',
    edits: [
      {
        file: 'broker/src/lifecycle/directory-report.ts',
        from: 'isOverdue ? UNCONFIRMED :',
        to: 'false ? UNCONFIRMED :',
      },
    ],
    test: 'broker/src/lifecycle/directory-report.test.ts',
  },
  {
    id: 229,
    name: 'a hanging disk may occupy all I/O threads',
    edits: [
      {
        file: 'storage/src/directory/limited-files.ts',
        from: 'size < this.#callsMax && this.#shared.available > 0',
        to: 'true',
      },
    ],
    test: DIRECTORY_TEST,
  },
  {
    id: 230,
    name: 'a replica of a replaced directory is created again although its partition has no leader',
    edits: [{ file: 'replication/src/offline-replicas.ts', from: 'if (leader === NO_LEADER) {', to: 'if (false) {' }],
    test: 'replication/src/offline-replicas.test.ts',
  },
  {
    id: 247,
    name: 'a replica is created below the mount point of an unmounted disk',
    edits: [
      {
        file: 'storage/src/directory/log-directory.ts',
        from: 'return { ...files, makeDirectory };',
        to: 'return files;',
      },
    ],
    test: DIRECTORY_TEST,
  },
  {
    id: 248,
    name: 'a mount point that its disk has left becomes a new log directory',
    edits: [{ file: 'storage/src/directory/attach-directories.ts', from: '[...missing, ...vacated]', to: 'missing' }],
    test: DIRECTORY_TEST,
  },
  {
    id: 249,
    name: 'a write to a hanging disk may block the event loop',
    edits: [{ file: 'storage/src/directory/limited-files.ts', from: 'ended, true), done)', to: 'ended), done)' }],
    test: DIRECTORY_TEST,
  },
  {
    id: 250,
    name: 'a write that hangs does not count as a stall',
    edits: [
      { file: 'storage/src/directory/log-directory.ts', from: 'this.journal, this.#calls]', to: 'this.journal]' },
    ],
    test: DIRECTORY_TEST,
  },
];
