import { methods } from '@moldau/rpc';
import { runScenario, type ScenarioOptions, type TieredScenario, TOPIC, WEB } from './tiered-scenario.ts';

/** The delay of records and proposals. With it, a leader change without a handover always loses records. */
const REPLICATION_DELAY_MS = 30;
const SEND_PAUSE_MS = 5;

export interface Written {
  /** The acknowledged records that the log lacks at the end. */
  readonly lost: number;
  /** How many records the log has more than once. */
  readonly doubled: number;
  readonly failed: number;
  /** The longest time between two acknowledgments. */
  readonly longestPauseMs: number;
}

/** Four nodes, of which the first three vote, with one partition that has no tiered storage. */
export function runHandoverScenario<Result>(
  replicas: readonly number[],
  steps: (scenario: HandoverScenario) => Promise<Result>,
  options: Pick<ScenarioOptions, 'settings' | 'membership'> = {},
): Promise<Result> {
  const settings = { 'min.insync.replicas': 1, ...options.settings };
  return runScenario({ nodes: 4, ...options, settings }, async (scenario) => {
    await scenario.admin.createTopic({ name: TOPIC, assignment: [replicas] });
    await scenario.atRest();
    return steps(new HandoverScenario(scenario));
  });
}

export class HandoverScenario {
  readonly cluster: TieredScenario;
  /** The extra delay of the records that each follower gets. */
  readonly lagMs = new Map<number, number>();

  constructor(cluster: TieredScenario) {
    this.cluster = cluster;
    const { network, members } = cluster.world;
    network.intercept(({ role, method, link }) => {
      link.lossRate = 0; // A retransmission would look like a pause of the handover.
      if (role === 'client' && method === methods.Controller.AlterPartition.path) return REPLICATION_DELAY_MS;
      if (role !== 'server' || method !== methods.Replication.Fetch.path) return 0;
      const follower = members.find(({ machine }) => machine.name === link.to)!;
      // A new replica that is always behind would never reach the high watermark.
      const leads = cluster.replicaOn(cluster.registration.leader)?.role;
      const isInSync = leads?.kind === 'leader' && leads.isr.maximalIsr.includes(follower.id);
      return this.lagMs.get(follower.id) ?? (isInSync ? REPLICATION_DELAY_MS : 0);
    });
  }

  /** Runs `steps` under continuous writes with acks=1, and then compares the acknowledged records with the log. */
  async whileWriting(steps: () => Promise<unknown>): Promise<Written> {
    const { cluster } = this;
    const producer = cluster.cluster.producer({ acks: '1' });
    const acknowledged: string[] = [];
    let [isOver, failed, longestPauseMs, lastAt] = [false, 0, 0, 0];
    const send = async (value: string) => {
      await producer.send({ ...WEB, value });
      const now = cluster.ports.clock.now();
      if (acknowledged.push(value) > 1) longestPauseMs = Math.max(longestPauseMs, now - lastAt);
      lastAt = now;
    };
    const writing = (async () => {
      for (let sent = 0; !isOver; await cluster.sleep(SEND_PAUSE_MS)) send(`<${sent++}>`).catch(() => failed++);
    })();
    await cluster.sleep(300);
    await steps();
    await cluster.sleep(300);
    isOver = true;
    await writing;
    await producer.close();
    const stored = await this.#storedValues();
    const distinct = new Set(stored);
    const lost = acknowledged.filter((value) => !distinct.has(value)).length;
    return { lost, doubled: stored.length - distinct.size, failed, longestPauseMs };
  }

  /** Reorders the replicas, and has the first elected. Returns the name of the election's error, if there is one. */
  async prefer(...replicas: number[]): Promise<string | undefined> {
    await this.cluster.admin.alterPartitionReassignments([{ ...WEB, replicas }]);
    const [result] = await this.cluster.admin.electLeaders({ partitions: [WEB] });
    return result!.error?.error;
  }

  /** Resolves when the leader has proposed its successor. */
  proposed(): Promise<void> {
    const { leader } = this.cluster;
    const isProposed = () => leader.role.kind === 'leader' && leader.role.isr.kind === 'pending-handover';
    return this.cluster.until('the successor is proposed', isProposed, 1);
  }

  /** Delays the messages of AlterPartition that this side sends, until the returned function is called. */
  delayProposals(side: 'client' | 'server', ms: number): () => void {
    return this.cluster.world.network.intercept(({ role, method }) =>
      role === side && method === methods.Controller.AlterPartition.path ? ms : 0,
    );
  }

  /** Shuts a node down, and starts it again. Resolves to the time that the shutdown took. */
  async restart(id: number): Promise<number> {
    const { world, ports } = this.cluster;
    const { machine } = this.cluster.member(id);
    const [{ incarnation }, startedAt] = [machine, ports.clock.now()];
    world.restart(machine);
    await this.cluster.until(`node ${id} has stopped`, () => machine.incarnation !== incarnation, 10);
    return ports.clock.now() - startedAt;
  }

  async #storedValues(): Promise<string[]> {
    const { cluster } = this;
    await cluster.until(
      'all records are committed',
      () => cluster.leader.highWatermark === cluster.leader.log.endOffset,
    );
    const { endOffset } = cluster.leader.log;
    await using consumer = cluster.cluster.consumer({ topics: [TOPIC], from: 'beginning' });
    const values: string[] = [];
    while (values.length < endOffset) for (const { value } of await consumer.poll()) values.push(String(value));
    return values;
  }
}
