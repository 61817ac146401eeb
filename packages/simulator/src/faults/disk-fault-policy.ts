import type { NodeId, TopicId } from '@moldau/core';
import { type ClusterImage, effectiveMinInsyncReplicas, type PartitionRegistration } from '@moldau/metadata';
import { nextOffset, splitBatches } from '@moldau/records';
import { type StoredSegment, storedLog, storedSegments } from '../checks/stored-batches.ts';
import { CHECKED_TOPIC } from '../client/checked-topic.ts';
import type { SimulatedFile } from '../disk/simulated-file.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';

interface CorruptedReplica {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly machine: SimulatedMachine;
}

/** What the policy reads from the cluster. */
export interface ClusterState {
  readonly members: readonly { readonly id: NodeId; readonly machine: SimulatedMachine }[];
  /** The committed metadata. */
  readonly image: ClusterImage;
  /** Whether all nodes are up and all replicas have the same records. */
  isAtRest(): boolean;
}

/**
 * The number of replicas that must stay intact. With fewer, even a correct cluster could lose data to the next fault.
 */
const INTACT_MIN = 2;
/** This file is never corrupted, because a directory with another topic id is left in place as that topic's. */
const UNPROTECTED = /partition\.metadata$/;

/**
 * Decides where a disk can be corrupted without permanently losing acknowledged records, and tracks unrepaired
 * corruption.
 */
export class DiskFaultPolicy {
  readonly #cluster: ClusterState;
  #corrupted: CorruptedReplica[] = [];

  constructor(cluster: ClusterState) {
    this.#cluster = cluster;
  }

  /** Whether this machine's disk can be lost because other replicas have all its records. */
  canLoseDisk(machine: SimulatedMachine): boolean {
    const id = this.#idOf(machine);
    const { image } = this.#cluster;
    return [...image.partitionsOn(id)].every((partition) => {
      const { topicId, replicas, isr, elr, inDoubt } = partition;
      const { name } = image.topics.get(topicId)!;
      // With only two replicas, a crash can leave the other in doubt, that is, possibly missing records. With
      // `min.insync.replicas=1`, crashes can remove all others from the ISR and ELR. In both cases only an operator
      // could elect a leader (P14).
      const isSafe = replicas.length > 2 && effectiveMinInsyncReplicas(image, name, partition) >= INTACT_MIN;
      return isSafe && [...isr, ...elr].some((other) => other !== id && !inDoubt.includes(other));
    });
  }

  /**
   * Picks a file that is safe to corrupt and records its replica as corrupted. Returns undefined if there is none now.
   */
  spareFile(machine: SimulatedMachine, random: SeededRandom): { path: string; file: SimulatedFile } | undefined {
    const { image } = this.#cluster;
    const id = this.#idOf(machine);
    const spare = [...image.partitionsOn(id)].filter((partition) => this.#isSpare(partition));
    if (spare.length === 0 || !this.#cluster.isAtRest() || this.unrepaired !== undefined) return undefined;
    const { topicId, partition } = random.pick(spare);
    const directory = `/${CHECKED_TOPIC}-${partition}/`;
    const files = [...machine.disk.files()].filter(
      ([path, file]) => path.includes(directory) && file.size > 0 && !UNPROTECTED.test(path),
    );
    if (files.length === 0) return undefined;
    const [path, file] = random.pick(files);
    this.#corrupted.push({ topicId, partition, machine });
    return { path, file };
  }

  #isSpare(partition: PartitionRegistration): boolean {
    const { image } = this.#cluster;
    const { name } = image.topics.get(partition.topicId)!;
    if (name !== CHECKED_TOPIC) return false;
    return partition.isr.length > INTACT_MIN && effectiveMinInsyncReplicas(image, name, partition) >= INTACT_MIN;
  }

  /** Describes a corrupted replica that is not repaired yet. The result is valid only while `isAtRest()` is true. */
  get unrepaired(): string | undefined {
    this.#corrupted = this.#corrupted.filter((replica) => !this.#isRepaired(replica));
    const [corrupted] = this.#corrupted;
    return corrupted && `${corrupted.machine.name} has not noticed that partition ${corrupted.partition} is corrupt`;
  }

  #isRepaired({ topicId, partition, machine }: CorruptedReplica): boolean {
    const { image, members } = this.#cluster;
    const id = this.#idOf(machine);
    const replicas = image.partition(topicId, partition)?.replicas ?? [];
    const other = members.find((each) => each.id !== id && replicas.includes(each.id));
    if (!replicas.includes(id) || other === undefined) return true;
    const name = `${CHECKED_TOPIC}-${partition}`;
    const own = storedSegments(machine, name);
    if (own.some(([, file]) => file.isDamaged)) return false;
    // The replicas of a tiered partition each keep another part of what the store has too.
    const remoteEnd = image.remote.pointer(topicId, partition)?.endOffset ?? 0;
    if (remoteEnd > 0) {
      const end = gaplessEnd(storedLog(machine, name), remoteEnd);
      return end !== undefined && end === gaplessEnd(storedLog(other.machine, name), remoteEnd);
    }
    const bytes = (segments: typeof own) => segments.reduce((sum, [, file]) => sum + file.size, 0);
    return bytes(own) === bytes(storedSegments(other.machine, name));
  }

  #idOf(machine: SimulatedMachine): NodeId {
    return this.#cluster.members.find((each) => each.machine === machine)!.id;
  }
}

/** The end offset of the segments, if they leave no gap among themselves or after the remote end. */
function gaplessEnd(segments: readonly StoredSegment[], remoteEnd: number): number | undefined {
  let end = Math.min(segments[0]?.baseOffset ?? remoteEnd, remoteEnd);
  for (const { baseOffset, batches } of segments) {
    if (baseOffset !== end) return undefined;
    if (batches.length > 0) end = nextOffset(splitBatches(batches).at(-1)!);
  }
  return end;
}
