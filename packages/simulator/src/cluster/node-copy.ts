import { type Ports, StartRefused } from '@moldau/core';
import { MoldauNode, type NodeOptions, type RegionTraffic } from '@moldau/server';
import type { Incarnation } from '../kernel/incarnation.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import type { SimulatedNetwork } from '../network/simulated-network.ts';
import type { SimulatedStore } from '../store/simulated-store.ts';
import { serveClients } from './client-services.ts';
import type { ClusterMember } from './cluster-member.ts';
import { type ClusterOptions, nodeOptions } from './node-options.ts';

interface Surroundings {
  readonly options: ClusterOptions;
  readonly members: readonly ClusterMember[];
  readonly network: SimulatedNetwork;
  readonly store: SimulatedStore;
  readonly regions: RegionTraffic;
}

/** A second machine with the settings of a member and a snapshot of its disk. No check inspects its node. */
export class NodeCopy {
  readonly machine: SimulatedMachine;
  hasStarted = false;
  /** Whether its node has passed the checks of its start. */
  hasOpened = false;
  readonly #world: Surroundings;
  readonly #member: ClusterMember;

  constructor(world: Surroundings, member: ClusterMember, machine: SimulatedMachine) {
    this.#world = world;
    this.#member = member;
    this.machine = machine;
    machine.copyDisk(member.machine);
  }

  start(): void {
    this.hasStarted = true;
    this.machine.start((ports, incarnation) => {
      void this.#run(ports, incarnation).catch((error) => {
        if (!incarnation.alive) return;
        if (!(error instanceof StartRefused)) throw error;
        ports.logger.info(error.message);
        this.stop();
      });
    });
  }

  stop(): void {
    this.machine.crash('process');
  }

  async #run(ports: Ports, incarnation: Incarnation): Promise<void> {
    const { network, store, members, regions } = this.#world;
    const member = { ...this.#member, machine: this.machine };
    const options: NodeOptions = {
      ...nodeOptions(member, members, this.#world.options, true),
      serveWhileFounding: (services) => network.listen(incarnation, member.peerPort, services),
      restart: () => this.stop(),
    };
    const hasStore = options.configuration['remote.log.storage.url'] !== null;
    const objectStore = hasStore ? store.mount(this.machine.name, incarnation) : undefined;
    const node = await MoldauNode.start(options, { ...ports, objectStore });
    if (!incarnation.alive) return;
    network.listen(incarnation, member.peerPort, node.peerServices);
    serveClients(network, incarnation, node, regions);
    this.hasOpened = true;
  }
}
