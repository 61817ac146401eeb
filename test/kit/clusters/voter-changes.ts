import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { KafkaConversation } from '../protocol/kafka-conversation.ts';
import type { NodeCluster } from './node-cluster.ts';

/** The id of the active controller, once there is one. */
export function activeController(cluster: NodeCluster): Promise<number> {
  const isActive = (id: number) => cluster.node(id).controller?.isActive;
  return cluster.until('a controller is active', () => [...cluster.servers.keys()].find(isActive));
}

/** Resolves when node `at` has committed exactly these voters. */
export async function votersAt(cluster: NodeCluster, at: number, ids: readonly number[]): Promise<void> {
  const committed = () => cluster.node(at).loader.image.voters?.map(({ id }) => id);
  await cluster.until(`the voters are ${ids}`, () => committed()?.toSorted().join() === ids.join());
}

/** Resolves when all running nodes have committed exactly these voters, with their current keys and addresses. */
export async function votersAre(cluster: NodeCluster, ...ids: number[]): Promise<void> {
  await cluster.until(`the voters are ${ids}`, () => {
    for (const [at, { node }] of cluster.servers) {
      const { voters = [] } = node.loader.image;
      const isCurrent = voters.every(
        ({ id, directoryId, address }) =>
          !cluster.servers.has(id) ||
          (directoryId === cluster.node(id).identity.directoryId && address === cluster.peerAddress(id)),
      );
      if (voters.map(({ id }) => id).join() !== ids.join() || !isCurrent)
        throw new Error(`node ${at} has ${JSON.stringify(voters)}`);
    }
    return true;
  });
}

/** Sends one Kafka request to a broker, once that is ready. */
export async function request<Name extends ApiName>(
  cluster: NodeCluster,
  id: number,
  name: Name,
  body: RequestInputOf<Name>,
): Promise<ResponseOf<Name>> {
  await cluster.ready(id);
  const conversation = await KafkaConversation.open(cluster.portsOf(id).client);
  return await conversation.request(name, body).finally(() => conversation.close());
}
