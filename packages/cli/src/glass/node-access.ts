import { type ClientRequest, type RequestOptions, request } from 'node:http';
import { isIPv4 } from 'node:net';
import type { Cluster } from '@moldau/client';
import { connectCluster } from '../client/connect-options.ts';
import { type ClusterNode, readCluster } from '../cluster/cluster-file.ts';
import { hostAndPort } from '../cluster/host-and-port.ts';

/** A request to the http port of a node. It comes from loopback, as the visitor did, and shows nothing that he did not. */
export function requestOf(_directory: string, node: ClusterNode, options: RequestOptions): ClientRequest {
  const { host, port } = hostAndPort(node.http);
  return request({ ...options, host, port, agent: false, ...(isIPv4(host) && { localAddress: '127.0.0.1' }) });
}

/** As the commands that are given the directory. */
export function connectAsOwner(directory: string): Promise<Cluster> {
  const brokers = readCluster(directory).nodes.filter(({ roles }) => roles.includes('broker'));
  return connectCluster({ bootstrap: brokers.map(({ client }) => client).join(',') }, { clientId: 'moldau-glass' });
}
