// What `moldau secure` leaves in the directory of a cluster, and what that means for its nodes.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster, ClusterNode } from './cluster-file.ts';

/**
 * How a node is started from now on. `migrating`: it proves itself, and still serves everybody. `closing`: it is secured, and
 * others may not be yet.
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

/** A cluster that has lost the note of its stage does not fall back to being open (W12). */
export function securityStage(directory: string): SecurityStage {
  const { stage, password } = securityFiles(directory);
  if (!existsSync(stage)) return existsSync(password(ADMIN)) ? 'secured' : 'open';
  const word = readFileSync(stage, 'utf8').trim();
  return word === 'migrating' || word === 'closing' ? word : 'secured';
}

/** Whether clients need TLS and a login. */
export function isClosed(directory: string): boolean {
  return ['closing', 'secured'].includes(securityStage(directory));
}

/** The certificate to trust, if the http ports speak TLS. */
export function httpAuthority(directory: string): Buffer | undefined {
  return isClosed(directory) ? readFileSync(securityFiles(directory).authority) : undefined;
}

/** Given last, so that they win. None is a secret: they show in the list of processes. */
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
