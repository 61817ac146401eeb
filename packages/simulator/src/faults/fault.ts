import { clonesStart, replacedMachineReturns } from './copy-faults.ts';
import { crashesInMoves, crashInMove, directoryFailure, directoryReplaced, failureInMove } from './directory-faults.ts';
import { diskError, diskLost, flippedBit, fullDisk, lostFile, slowDisk, staleFile } from './disk-faults.ts';
import type { Fault } from './fault-context.ts';
import {
  clientPause,
  clockJump,
  crash,
  crashInCompaction,
  crashInReplay,
  orderlyRestart,
  pause,
  powerCutOfAll,
  rollingRestart,
} from './machine-faults.ts';
import { addressChange, crashInVoterChange, nodeJoins, nodeLost, terminateAll } from './membership-faults.ts';
import { interruptedSnapshot, metadataLag } from './metadata-faults.ts';
import {
  bridge,
  brokersApart,
  controllersApart,
  controllersOutOfReach,
  crashBehindSlowLinks,
  isolation,
  lostResponses,
  oneWayCut,
  peersLost,
  reset,
  ring,
  slowLinks,
} from './network-faults.ts';
import {
  directoryHang,
  halfRequests,
  longDiskHang,
  noDescriptors,
  producerBurst,
  returnFarBehind,
  slowReaders,
  throttledDisk,
  throttledLinks,
} from './pressure-faults.ts';
import {
  damagedDownloads,
  fullStore,
  slowStore,
  stopInUpload,
  storeOutage,
  storeOutOfReach,
  uncertainWrites,
} from './store-faults.ts';

/** The faults of every cluster, by the names that appear in the results. */
export const commonFaults = {
  'process crash': crash('process'),
  'power cut': crash('power'),
  'power cut of all': powerCutOfAll,
  'crash in a compaction': crashInCompaction,
  'crash in a replay': crashInReplay,
  'last words': crashBehindSlowLinks,
  'orderly restart': orderlyRestart,
  'rolling restart': rollingRestart,
  pause,
  'client pause': clientPause,
  'clones start': clonesStart,
  'clock jump': clockJump,
  isolation,
  'one-way cut': oneWayCut,
  bridge,
  ring,
  'controllers cut off': controllersOutOfReach,
  'controllers apart': controllersApart,
  'brokers apart': brokersApart,
  'peers lost': peersLost,
  'metadata lag': metadataLag,
  'snapshot interrupted': interruptedSnapshot,
  'connection reset': reset,
  'lost answers': lostResponses,
  'slow links': slowLinks,
  'slow disk': slowDisk,
  'full disk': fullDisk,
  'disk error': diskError,
  'disk lost': diskLost,
  'flipped bit': flippedBit,
  'lost file': lostFile,
  'stale file': staleFile,
} satisfies Record<string, Fault>;

/** The faults that make one side faster or larger than another. */
export const pressureFaults = {
  'throttled disk': throttledDisk,
  'long disk hang': longDiskHang,
  'throttled links': throttledLinks,
  'no descriptors': noDescriptors,
  'producer burst': producerBurst,
  'slow readers': slowReaders,
  'half requests': halfRequests,
  'return far behind': returnFarBehind,
} satisfies Record<string, Fault>;

/** The faults of a cluster whose members change. */
const membershipFaults = {
  'node joins': nodeJoins,
  'node lost': nodeLost,
  'replaced machine returns': replacedMachineReturns,
  'address change': addressChange,
  'SIGTERM to all': terminateAll,
  'crash in a voter change': crashInVoterChange,
} satisfies Record<string, Fault>;

/** The faults of nodes with several log directories. */
export const directoryFaults = {
  'directory failure': directoryFailure,
  'long directory failure': directoryFailure,
  'directory replaced': directoryReplaced,
  'directory hang': directoryHang,
  'crash in a move': crashInMove,
  'crashes in moves': crashesInMoves,
  'failure in a move': failureInMove,
} satisfies Record<string, Fault>;

/** The faults of a cluster with an object store. */
export const storeFaults = {
  'store outage': storeOutage,
  'store out of reach': storeOutOfReach,
  'slow store': slowStore,
  'full store': fullStore,
  'uncertain writes': uncertainWrites,
  'damaged downloads': damagedDownloads,
  'stop in an upload': stopInUpload,
} satisfies Record<string, Fault>;

export const faults = { ...commonFaults, ...pressureFaults, ...membershipFaults, ...directoryFaults, ...storeFaults };

export type FaultName = keyof typeof faults;
