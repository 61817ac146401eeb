import { type ClientRequest, type RequestOptions, request } from 'node:http';
import { request as requestOverTls } from 'node:https';
import { isIP, isIPv4 } from 'node:net';
import { splitAddress } from '@moldau/core';
import type { ClusterNode } from '../cluster/cluster-file.ts';
import { httpAuthority } from '../cluster/security-files.ts';

/**
 * Creates a request to a node's HTTP port. It comes from loopback, as the proxied request did, and adds no credentials,
 * so it gains no permissions. Once the cluster is secured, it uses TLS and trusts only the cluster's CA.
 */
export function requestOf(directory: string, node: ClusterNode, options: RequestOptions): ClientRequest {
  const { host: listening, port } = splitAddress(node.http);
  const host = ['0.0.0.0', '::'].includes(listening) ? '127.0.0.1' : listening;
  const way = { ...options, host, port, agent: false, ...(isIPv4(host) && { localAddress: '127.0.0.1' }) };
  const ca = httpAuthority(directory);
  // Without `servername`, Node would verify the certificate against the forwarded Host header.
  return ca === undefined ? request(way) : requestOverTls({ ...way, ca, servername: isIP(host) === 0 ? host : '' });
}
