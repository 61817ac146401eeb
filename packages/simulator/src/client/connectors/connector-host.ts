import { runSink, runSource } from '@moldau/connectors/internal';
import { type Ports, sleep, within } from '@moldau/core';
import { fail } from '../../checks/violation.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import type { SimulatedMachine } from '../../machine/simulated-machine.ts';
import { FAULTS_END } from '../../run/party.ts';
import {
  CLOSE_MS,
  DOWNTIME_MAX_MS,
  PAUSE_MS,
  TIMEOUTS,
  TRANSACTION_TIMEOUT_MS,
} from '../processing/processing-host.ts';
import { CHANGES, LETTERS_TOPIC, SINK_NAME, SOURCE_NAME } from './connector-names.ts';
import { type DatabaseLink, faultyLink, type Outage } from './database-link.ts';
import type { SimulatedSink } from './simulated-sink.ts';
import type { SimulatedSource } from './simulated-source.ts';

export interface Databases {
  readonly source: SimulatedSource;
  readonly sink: SimulatedSink;
  readonly outages: Readonly<Record<'source' | 'sink', readonly Outage[]>>;
}

const UPTIME_MAX_MS = 16_000;
const REQUEST_WAIT_MS = 4000;
/** Long enough for a request to a database and the transaction after it. */
const BUSY_MS = 150;

/** A client machine that runs both connectors. While the faults last, it pauses, is cut off, crashes or shuts down. */
export class ConnectorHost {
  readonly #world: ClusterWorld;
  readonly #machine: SimulatedMachine;
  readonly #random: SeededRandom;
  readonly #databases: Databases;
  readonly #instanceId: string | undefined;
  readonly #onRequest = new Map<'source' | 'sink', () => void>();

  constructor(world: ClusterWorld, random: SeededRandom, databases: Databases) {
    this.#world = world;
    this.#machine = world.addClient();
    this.#random = random;
    this.#databases = databases;
    this.#instanceId = random.chance(0.3) ? this.#machine.name : undefined;
  }

  start(): void {
    const [world, random, instanceId] = [this.#world, this.#random, this.#instanceId];
    this.#machine.start((ports) => {
      const client = world.connect({ bootstrap: world.addresses, ...TIMEOUTS }, ports, 'transactions');
      const source = this.#databases.source.connect(this.#link(ports, 'source'));
      const sink = this.#databases.sink.connect(this.#link(ports, 'sink'));
      const producer = { transactionTimeoutMs: TRANSACTION_TIMEOUT_MS };
      const batching = { maxRecords: random.pick([3, 2000]), lingerMs: random.pick([0, 500]) };
      Promise.all([
        runSource(client, SOURCE_NAME, source, { instanceId, producer }),
        runSink(client, SINK_NAME, [CHANGES], sink, { instanceId, deadLetterTopic: LETTERS_TOPIC, ...batching }),
      ]).catch((error) => fail('CN a run outlasts every fault', `${this.#machine.name}: ${error.stack}`));
      void this.#disturb(ports, () => client.close({ timeoutMs: CLOSE_MS }));
    });
  }

  #link(ports: Ports, database: 'source' | 'sink'): DatabaseLink {
    const link = faultyLink(this.#world, ports, this.#random, this.#databases.outages[database]);
    const { incarnation } = this.#machine;
    return {
      call: (request) => {
        if (incarnation?.alive) this.#onRequest.get(database)?.();
        return link.call(request);
      },
    };
  }

  async #disturb(ports: Ports, close: () => Promise<void>): Promise<void> {
    const [{ scheduler }, random, machine] = [this.#world, this.#random, this.#machine];
    await sleep(ports, random.between(0, UPTIME_MAX_MS));
    // The connectors are mostly idle, so a random moment would seldom be in a write or a commit.
    const request = new Promise<void>((resolve) => this.#onRequest.set(random.pick(['source', 'sink']), resolve));
    await within(ports, REQUEST_WAIT_MS, request);
    await sleep(ports, random.skewed(0, BUSY_MS));
    if (scheduler.now >= FAULTS_END) return;
    const how = random.pick(['pause', 'pause', 'cut', 'close', 'process', 'power'] as const);
    ports.logger.info('the host of connectors is disturbed', { how });
    if (how === 'pause' || how === 'cut') {
      const forMs = random.between(...PAUSE_MS);
      if (how === 'pause') machine.pause(forMs);
      else this.#cutOff(forMs);
      await sleep(ports, forMs);
      return await this.#disturb(ports, close);
    }
    if (how === 'close') await close();
    scheduler.after(0, scheduler.world, 'end the connectors', () => {
      machine.crash(how === 'power' ? 'power' : 'process');
      scheduler.after(random.between(0, DOWNTIME_MAX_MS), scheduler.world, 'start the connectors', () => this.start());
    });
  }

  /** Cuts either its requests to the cluster or their responses. It still reaches the databases. */
  #cutOff(forMs: number): void {
    const { network, machines, scheduler } = this.#world;
    const [own, losesRequests] = [this.#machine.name, this.#random.chance(0.5)];
    const links = machines.map(({ name }) => (losesRequests ? network.link(own, name) : network.link(name, own)));
    for (const { from, to } of links) network.cut(from, to);
    scheduler.after(forMs, scheduler.world, 'reconnect the connectors', () => {
      for (const link of links) link.heal();
    });
  }
}
