import { type Configuration, type Instant, isChosen, MINUTE, type NodeId, SCHEMAS_TOPIC } from '@moldau/core';
import {
  type ClusterImage,
  hasDroppedBrokerRole,
  isDecommissioning,
  isDrained,
  isInMaintenance,
  mayReceiveReplicas,
  type NodeGoals,
  nodeSetting,
  type PartitionRegistration,
} from '@moldau/metadata';
import { acceptsLoss, type BrokerStates } from '../nodes/last-copies.ts';
import type { BrokerHistory } from './broker-history.ts';

/** A move gives up a target that has been fenced for this long (O8). */
const TARGET_ABSENT_MS = MINUTE;
/** Replicas and leaders are evened out only after the brokers have not changed for this long. */
const STABLE_MS = MINUTE;
const INTERNAL_REPLICAS = 3;

const internalTopicSettings = new Map<string, `${'offsets.topic' | 'transaction.state.log'}.replication.factor`>([
  ['__consumer_offsets', 'offsets.topic.replication.factor'],
  ['__transaction_state', 'transaction.state.log.replication.factor'],
  [SCHEMAS_TOPIC, 'transaction.state.log.replication.factor'],
]);

export interface BrokerCondition {
  readonly id: NodeId;
  readonly rack: string;
  /** Whether the broker is unfenced and not shutting down. */
  readonly isUp: boolean;
  readonly isFenced: boolean;
  /** Whether it has been fenced for `balancer.node.lost.ms` or has dropped the broker role, outside maintenance. */
  readonly isLost: boolean;
  /** Whether it is lost and has no replica, or runs as a controller only. It then counts as no broker at all (O4). */
  readonly isGone: boolean;
  readonly hasObjectStore: boolean;
  readonly isInMaintenance: boolean;
  readonly isDecommissioning: boolean;
  /** Whether a new move may copy to it. */
  readonly isEligible: boolean;
  /** Whether a move that copies to it needs another target. */
  readonly isUnfitTarget: boolean;
}

/** Everything besides the partitions and their sizes that a round of the balancer depends on, at one moment. */
export class Conditions implements BrokerStates {
  readonly settings: ReturnType<typeof balancerSettings>;
  readonly brokers: ReadonlyMap<NodeId, BrokerCondition>;
  /** The fenced brokers whose absence no operator has announced. */
  readonly absent: readonly NodeId[];
  /** The brokers that are down, in maintenance or being decommissioned. */
  readonly unsettled: readonly NodeId[];
  /** Whether so many brokers are absent that a network partition is likelier than their loss (O4). */
  readonly isPaused: boolean;
  readonly stableInMs: number;
  readonly #configuration: Configuration;
  /** The nodes with goals that are no registered brokers. Partitions may still name them. */
  readonly #unregistered: ReadonlyMap<NodeId, Partial<BrokerCondition>>;
  /** How long each fenced broker has been absent. */
  readonly #absentMs = new Map<number, number>();
  readonly #staying: number;
  /** The goals of the nodes for which an operator has accepted data loss. */
  readonly #consents: ReadonlyMap<NodeId, NodeGoals>;

  constructor(image: ClusterImage, configuration: Configuration, history: BrokerHistory, now: Instant) {
    this.#configuration = configuration;
    for (const { id, fenced } of image.brokers.values()) if (fenced) this.#absentMs.set(id, now - history.since(id));
    const unregistered = [...image.nodeGoals.keys()].filter((id) => !image.brokers.has(id));
    this.#unregistered = new Map(unregistered.map((id) => [id, { isDecommissioning: isDecommissioning(image, id) }]));
    this.#consents = new Map([...image.nodeGoals].filter(([, goals]) => goals.dataLossAccepted));
    this.settings = balancerSettings(image, configuration);
    const brokers = Array.from(image.brokers.keys(), (id) => this.#conditionOf(image, id));
    this.brokers = new Map(brokers.map((broker) => [broker.id, broker]));
    const staying = brokers.filter((broker) => !broker.isDecommissioning && !broker.isGone);
    this.#staying = staying.length;
    this.absent = sortedIds(staying.filter((broker) => broker.isFenced && !broker.isInMaintenance));
    this.unsettled = sortedIds(
      brokers.filter((broker) => !broker.isUp || broker.isInMaintenance || broker.isDecommissioning),
    );
    this.isPaused = this.absent.length > 1 && this.absent.length * 3 >= staying.length;
    this.stableInMs = Math.max(0, history.changedAt + STABLE_MS - now);
  }

  /** Whether a plan for these conditions is also one for the others. */
  equals(other: Conditions): boolean {
    const keepsConsents = [...this.#consents].every(([id, goals]) => other.#consents.get(id) === goals);
    return keepsConsents && this.#signature() === other.#signature();
  }

  acceptsLoss(id: NodeId, state: PartitionRegistration): boolean {
    return acceptsLoss(this.#consents.get(id), state);
  }

  isRegistered(id: NodeId): boolean {
    return this.brokers.has(id);
  }

  isUp(id: number): boolean {
    return this.brokers.get(id as NodeId)?.isUp ?? false;
  }

  /** A broker that an operator has unregistered is lost at once. */
  isLost(id: number): boolean {
    return this.brokers.get(id as NodeId)?.isLost ?? true;
  }

  is(id: number, condition: Exclude<keyof BrokerCondition, 'id' | 'rack'>): boolean {
    return (this.brokers.get(id as NodeId) ?? this.#unregistered.get(id as NodeId))?.[condition] ?? false;
  }

  lostInMs(id: number): number {
    if (this.isLost(id)) return 0;
    return Math.max(1, this.settings.lostMs - (this.#absentMs.get(id) ?? 0));
  }

  /** The number of replicas that the partitions of a topic should have at least. */
  minReplicas(topic: string): number {
    const setting = internalTopicSettings.get(topic);
    if (setting === undefined || this.#staying < INTERNAL_REPLICAS) return this.settings.minReplicas;
    const own = isChosen(this.#configuration, setting) ? this.#configuration[setting] : INTERNAL_REPLICAS;
    return Math.max(this.settings.minReplicas, Math.min(own, INTERNAL_REPLICAS));
  }

  #conditionOf(image: ClusterImage, id: NodeId): BrokerCondition {
    const { rack = '', fenced, shuttingDown, hasObjectStore = false } = image.brokers.get(id)!;
    const absentMs = this.#absentMs.get(id) ?? -1;
    const inMaintenance = isInMaintenance(image, id);
    const isOpen = mayReceiveReplicas(image, id) && !isDrained(image, id);
    const hasDroppedRole = hasDroppedBrokerRole(image, id);
    const isLost = (absentMs >= this.settings.lostMs || hasDroppedRole) && !inMaintenance;
    return {
      id,
      rack,
      isUp: !fenced && !shuttingDown,
      isFenced: fenced,
      isLost,
      isGone: hasDroppedRole || (isLost && image.loadOf(id).replicas === 0),
      hasObjectStore,
      isInMaintenance: inMaintenance,
      isDecommissioning: isDecommissioning(image, id),
      isEligible: !fenced && !shuttingDown && !inMaintenance && isOpen,
      isUnfitTarget: !isOpen || isLost || absentMs >= TARGET_ABSENT_MS,
    };
  }

  #signature(): string {
    return JSON.stringify([this.settings, [...this.brokers.values()], [...this.#unregistered], this.stableInMs > 0]);
  }
}

export function balancerSettings({ configs }: ClusterImage, configuration: Configuration) {
  return {
    mode: nodeSetting(configs, configuration, 'balancer.mode'),
    lostMs: nodeSetting(configs, configuration, 'balancer.node.lost.ms'),
    movesPerBroker: nodeSetting(configs, configuration, 'balancer.moves.per.broker'),
    diskMaxPercent: nodeSetting(configs, configuration, 'balancer.disk.max.percent'),
    rate: nodeSetting(configs, configuration, 'balancer.rate'),
    requiresSizes: nodeSetting(configs, configuration, 'balancer.sizes.required'),
    stallMs: nodeSetting(configs, configuration, 'balancer.move.stall.ms'),
    minReplicas: nodeSetting(configs, configuration, 'balancer.min.replication.factor'),
    keepsTransactionMinIsr: isChosen(configuration, 'transaction.state.log.min.isr'),
    returnsLeaders: configuration['auto.leader.rebalance.enable'],
  };
}

function sortedIds(brokers: readonly BrokerCondition[]): NodeId[] {
  return brokers.map(({ id }) => id).sort((one, other) => one - other);
}
