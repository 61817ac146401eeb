import { type Authority, makeAuthority } from '../certificates.ts';
import { NodeCluster, type Settings } from './node-cluster.ts';

const authorities = new WeakMap<NodeCluster, Authority>();

/** A static quorum for tests of TLS and SASL. Its nodes use native calls, which change how a port accepts connections. */
export function securedNodes(voters: readonly number[] = [1]): Promise<NodeCluster> {
  return NodeCluster.create({ 'native.calls.enable': undefined }, voters);
}

/** The cluster's own certificate authority. Its files are in the cluster's directory. */
export function authorityOf(nodes: NodeCluster): Authority {
  if (!authorities.has(nodes)) authorities.set(nodes, makeAuthority(nodes.directory));
  return authorities.get(nodes)!;
}

/** Issues a new certificate for the node and returns the settings for inter-broker TLS. */
export function tlsSettings(nodes: NodeCluster, id: number): Settings {
  return {
    'security.inter.broker.protocol': 'SSL',
    'ssl.keystore.location': authorityOf(nodes).issue({ name: `node-${id}` }).keystore,
    'ssl.truststore.location': authorityOf(nodes).file,
  };
}
