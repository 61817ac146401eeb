import { type ClientRequest, type RequestOptions, request } from 'node:http';
import { request as requestOverTls } from 'node:https';
import { isIP, isIPv4 } from 'node:net';
import type { ClusterNode } from '../cluster/cluster-file.ts';
import { hostAndPort } from '../cluster/host-and-port.ts';
import { httpAuthority } from '../cluster/security-files.ts';

/**
 * A request to the http port of a node. It comes from loopback, as the visitor did, and shows nothing that he did not. `moldau
 * secure` may close the cluster at any time; from then on only a node with a certificate of its authority gets a request.
 */
export function requestOf(directory: string, node: ClusterNode, options: RequestOptions): ClientRequest {
  const { host: listening, port } = hostAndPort(node.http);
  const host = ['0.0.0.0', '::'].includes(listening) ? '127.0.0.1' : listening;
  const way = { ...options, host, port, agent: false, ...(isIPv4(host) && { localAddress: '127.0.0.1' }) };
  const ca = httpAuthority(directory);
  // Left alone, Node would compare the certificate with the visitor's Host.
  return ca === undefined ? request(way) : requestOverTls({ ...way, ca, servername: isIP(host) === 0 ? host : '' });
}
