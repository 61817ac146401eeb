import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { type Configuration, resolveConfiguration, uuidFromBytes } from '@moldau/core';

/** Kafka's names of settings, as in a `.properties` file. They hold for every node and win over the defaults here. */
export type GivenSettings = Readonly<Record<string, string | number | boolean>>;

const PORTS_PER_NODE = 3;

/** How many ports so many brokers need. */
export function portsFor(brokers: number): number {
  return brokers * PORTS_PER_NODE;
}

/** Settings of nodes 1 to `brokers`, each with three of the ports and a folder in `directory`. Throws what is wrong with the given ones. */
export function nodeConfigurations(
  brokers: number,
  ports: readonly number[],
  directory: string,
  given: GivenSettings,
): Configuration[] {
  const portsOf = (id: number) => ports.slice((id - 1) * PORTS_PER_NODE, id * PORTS_PER_NODE);
  const ids = Array.from({ length: brokers }, (_, index) => index + 1);
  // One voter, or three that survive the loss of one; two would only be one more to lose.
  const voters = ids.slice(0, brokers < 3 ? 1 : 3);
  const clusterId = uuidFromBytes(randomBytes(16));
  return ids.map((id) => {
    const [client, peer, http] = portsOf(id);
    const { configuration, errors } = resolveConfiguration({
      sets: sets({
        ...replication(brokers),
        'group.initial.rebalance.delay.ms': 0,
        'cluster.id': clusterId,
        ...given,
        'node.id': id,
        'process.roles': voters.includes(id) ? 'broker,controller' : 'broker',
        'controller.quorum.voters': voters.map((voter) => `${voter}@127.0.0.1:${portsOf(voter)[1]}`).join(),
        listeners: `PLAINTEXT://127.0.0.1:${client}`,
        'peer.listener': `127.0.0.1:${peer}`,
        'http.listener': `127.0.0.1:${http}`,
        'log.dirs': join(directory, String(id)),
      }),
    });
    if (errors.length > 0) throw new Error(errors.join('\n'));
    return configuration;
  });
}

/** What a real cluster of this size would have, so that tests meet the same guarantees. */
function replication(brokers: number): GivenSettings {
  const replicas = Math.min(3, brokers);
  const inSync = replicas === 3 ? 2 : 1;
  return {
    'default.replication.factor': replicas,
    'min.insync.replicas': inSync,
    'offsets.topic.replication.factor': replicas,
    'transaction.state.log.replication.factor': replicas,
    'transaction.state.log.min.isr': inSync,
  };
}

function sets(settings: GivenSettings): string[] {
  return Object.entries(settings).map(([name, value]) => `${name}=${value}`);
}
