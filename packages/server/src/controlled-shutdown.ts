import type { Broker } from '@moldau/broker';
import { type Clock, type Ports, runAfter, type Timers, watchProgress } from '@moldau/core';
import type { BrokerRegistration, ClusterImage, MetadataLoader } from '@moldau/metadata';
import type { QuorumReplica } from '@moldau/raft';
import type { LogManager } from '@moldau/storage';

/** Other nodes may still be waiting for this node's last responses, and for the latest high watermark. */
const LINGER_MS = 50;

interface NodeParts {
  readonly broker: Broker | undefined;
  readonly quorum: QuorumReplica;
  readonly loader: MetadataLoader;
  readonly logs: LogManager;
}

type ShutdownPorts = Pick<Ports, 'clock' | 'timers' | 'logger'>;

/** The steps with which a node stops, and their progress. */
export class ControlledShutdown {
  /** What the node is doing, for the log. */
  step = 'moving the leaderships';
  readonly #node: NodeParts;
  readonly #ports: ShutdownPorts;

  constructor(node: NodeParts, ports: ShutdownPorts) {
    this.#node = node;
    this.#ports = ports;
  }

  /** A value that changes as long as the shutdown makes progress. */
  get progress(): string {
    return [this.step, this.#handoverProgress(), this.#node.logs.closeProgress].join();
  }

  /** Resolves when the logs are closed. It waits for other nodes until they have made no progress for `timeoutMs`. */
  async run(timeoutMs: number, closeRoles: () => void): Promise<void> {
    const { broker, quorum, loader, logs } = this.#node;
    const stoppingSince = this.#ports.clock.now();
    if (broker !== undefined) await this.#leave(broker, timeoutMs);
    this.step = 'waiting for the shutdowns of other brokers';
    if (quorum.own().mayLead) await waitForShutdowns(loader, this.#ports, timeoutMs);
    const brokerEpoch = broker?.state === 'left' ? broker.lifecycle.cleanShutdownEpoch : undefined;
    closeRoles();
    this.step = 'closing the logs';
    await logs.close({ brokerEpoch, stoppingSince });
    this.step = 'closing the state store and the ports';
  }

  #handoverProgress(): string {
    const { broker, loader } = this.#node;
    return [broker?.replicas.handovers.progress, isrMembershipsOfLeaving(loader.image)].join();
  }

  #leave(broker: Broker, timeoutMs: number): Promise<void> {
    return new Promise((resolve) => {
      const giveUp = () => {
        this.#ports.logger.warn(
          `the controlled shutdown has made no progress for ${timeoutMs} ms; stopping without the controller's approval`,
        );
        resolve();
      };
      const watch = watchProgress(this.#ports, timeoutMs, () => this.#handoverProgress(), giveUp);
      broker.leave(() => {
        watch.cancel();
        resolve();
      });
    });
  }
}

/**
 * Resolves when no broker is in controlled shutdown, or none has made progress for `timeoutMs`. If all nodes stop
 * together, the quorum must stay up until the controller has approved each shutdown, or the last brokers would time out.
 */
function waitForShutdowns(
  loader: MetadataLoader,
  ports: { readonly clock: Clock; readonly timers: Timers },
  timeoutMs: number,
): Promise<void> {
  if (timeoutMs <= 0) return Promise.resolve();
  return new Promise((resolve) => {
    const finish = () => {
      detach();
      timer.cancel();
      runAfter(ports, LINGER_MS, resolve);
    };
    const check = () => {
      if (leavingBrokers(loader.image).length === 0) finish();
    };
    const detach = loader.listen(check);
    const timer = watchProgress(ports, timeoutMs, () => isrMembershipsOfLeaving(loader.image), finish);
    check();
  });
}

/** The ISRs that the brokers in controlled shutdown have yet to leave. Their number falls while those make progress. */
function isrMembershipsOfLeaving(image: ClusterImage): number {
  let count = 0;
  for (const { id } of leavingBrokers(image))
    for (const { isr } of image.partitionsOn(id)) if (isr.includes(id)) count++;
  return count;
}

function leavingBrokers(image: ClusterImage): BrokerRegistration[] {
  return [...image.brokers.values()].filter(({ shuttingDown, fenced }) => shuttingDown && !fenced);
}
