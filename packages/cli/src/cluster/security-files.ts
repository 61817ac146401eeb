// The files that `moldau secure` writes to a cluster's directory, and the node settings that follow from them.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster, ClusterNode } from './cluster-file.ts';

/**
 * How far `moldau secure` has progressed, which determines the settings of a node's next start. In `migrating` a node
 * authenticates to its peers, but still accepts unauthenticated ones. In `closing` it starts fully secured, while other
 * nodes may still be migrating.
 */
export type SecurityStage = 'open' | 'migrating' | 'closing' | 'secured';

export const ADMIN = 'admin';
export const PROMETHEUS = 'prometheus';

export function securityFiles(directory: string) {
  const folder = join(directory, 'security');
  return {
    folder,
    stage: join(folder, 'stage'),
    authority: join(folder, 'ca.pem'),
    authorityKey: join(folder, 'ca.key'),
    keystore: (id: number) => join(folder, `node-${id}.pem`),
    password: (user: string) => join(folder, `${user}.password`),
    kcat: join(folder, 'kcat.conf'),
    admin: join(directory, 'admin.properties'),
  };
}

/** The default `mirror.secret.file` of the nodes. `moldau up` creates it, whether or not the cluster is secured. */
export function mirrorSecretFile(directory: string): string {
  return join(directory, 'mirror.secret');
}

/** Reads the stage. A secured cluster whose stage file is lost stays secured, and never falls back to open (W12). */
export function securityStage(directory: string): SecurityStage {
  const { stage, password } = securityFiles(directory);
  if (!existsSync(stage)) return existsSync(password(ADMIN)) ? 'secured' : 'open';
  const word = readFileSync(stage, 'utf8').trim();
  return word === 'migrating' || word === 'closing' ? word : 'secured';
}

/** Whether clients must use TLS and authenticate. */
export function requiresAuthentication(directory: string): boolean {
  return ['closing', 'secured'].includes(securityStage(directory));
}

/** Returns the CA certificate if the HTTP ports use TLS. */
export function httpAuthority(directory: string): Buffer | undefined {
  return requiresAuthentication(directory) ? readFileSync(securityFiles(directory).authority) : undefined;
}

/**
 * Returns a node's security settings as `name=value`. They come last on its command line, so they override the user's.
 * They are visible in the process list, so none may be a secret.
 */
export function securitySettings(directory: string, { nodes }: Cluster, node: ClusterNode): string[] {
  const stage = securityStage(directory);
  if (stage === 'open') return [];
  const files = securityFiles(directory);
  const amongNodes = [
    'security.inter.broker.protocol=SSL',
    `peer.principals=${nodes.map(({ id }) => `User:CN=node-${id}`).join(';')}`,
    `ssl.keystore.location=${files.keystore(node.id)}`,
    `ssl.truststore.location=${files.authority}`,
  ];
  if (stage === 'migrating') return [...amongNodes, 'peer.security.migration=true'];
  return [
    ...amongNodes,
    `listeners=SASL_SSL://${node.client}`,
    'listener.security.protocol.map=HTTP:SSL',
    'sasl.enabled.mechanisms=SCRAM-SHA-512,SCRAM-SHA-256,PLAIN',
    'authorizer.class.name=moldau',
    `super.users=User:${ADMIN}`,
  ];
}
