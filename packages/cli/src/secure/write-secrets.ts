import { createPrivateKey, randomBytes, X509Certificate } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { hostname, networkInterfaces } from 'node:os';
import { dirname } from 'node:path';
import { listenerKey, splitAddress } from '@moldau/core';
import type { ClusterNode } from '../cluster/cluster-file.ts';
import { ADMIN, PROMETHEUS, type SecurityStage, securityFiles } from '../cluster/security-files.ts';
import { CommandFailure } from '../command-failure.ts';
import { type KeyAndCertificate, newAuthority, newCertificate } from './certificates.ts';
import { trustFault } from './trust-fault.ts';

const AUTHORITY_DAYS = 20 * 365;
const NODE_DAYS = 2 * 365;
const OWNER_ONLY = 0o600;
const WORLD_READABLE = 0o644;

/**
 * Issues a new key and certificate to each node from the directory's CA, which is created on first use. No keystore is
 * replaced unless the CA's file and the truststores of all `members` accept all new certificates.
 */
export async function writeCertificates(
  directory: string,
  nodes: readonly ClusterNode[],
  members: readonly ClusterNode[] = nodes,
): Promise<void> {
  const files = securityFiles(directory);
  const authority = authorityOf(directory, nodes);
  const issued = nodes.map((node) => {
    const hosts = [...new Set([...hostsOf(node), ...previousHosts(files.keystore(node.id))])];
    return { id: node.id, ...newCertificate({ name: `node-${node.id}`, hosts, days: NODE_DAYS }, authority) };
  });
  for (const truststore of new Set([files.authority, ...(await switchedTruststores(members))]))
    for (const each of issued) {
      const fault = await trustFault(each, readFileSync(truststore, 'utf8'));
      if (fault !== undefined)
        throw new CommandFailure(
          'rejected',
          `no certificate was replaced, because ${truststore} would not accept the new one of node ${each.id} (${fault}); it must contain a valid CA for ${files.authorityKey}, with its chain`,
        );
    }
  for (const { id, key, certificate } of issued) replace(files.keystore(id), key + certificate, OWNER_ONLY);
}

/** Returns the user's stored password, and generates one if there is none. */
export function passwordOf(directory: string, user: string): string {
  const file = securityFiles(directory).password(user);
  if (!existsSync(file)) replace(file, randomBytes(24).toString('hex'), OWNER_ONLY);
  return readFileSync(file, 'utf8').replace(/\r?\n$/, '');
}

/** Replaces the stored password of a user that `moldau secure` created. Returns the files that it has changed. */
export function replacePassword(directory: string, user: string, password: string): string[] {
  const files = securityFiles(directory);
  if (![ADMIN, PROMETHEUS].includes(user) || !existsSync(files.password(user))) return [];
  replace(files.password(user), password, OWNER_ONLY);
  if (user !== ADMIN) return [files.password(user)];
  writeClientFiles(directory);
  return [files.password(user), files.admin, files.kcat];
}

/** Writes one settings file for Kafka's tools and `moldau`, and one for librdkafka, whose setting names differ. */
export function writeClientFiles(directory: string): void {
  const { admin, kcat, authority } = securityFiles(directory);
  const password = passwordOf(directory, ADMIN);
  const common = ['security.protocol=SASL_SSL', 'sasl.mechanism=SCRAM-SHA-512'];
  const java = [
    `sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="${ADMIN}" password="${asProperty(password.replace(/["\\]/g, '\\$&'))}";`,
    'ssl.truststore.type=PEM',
    `ssl.truststore.location=${asProperty(authority)}`,
  ];
  const librdkafka = [`sasl.username=${ADMIN}`, `sasl.password=${password}`, `ssl.ca.location=${authority}`];
  replace(admin, `${[...common, ...java].join('\n')}\n`, OWNER_ONLY);
  replace(kcat, `${[...common, ...librdkafka].join('\n')}\n`, OWNER_ONLY);
}

/** Escapes backslashes and all that is not printable ASCII, for a Java properties file. */
function asProperty(text: string): string {
  return text.replace(/[^ -[\]-~]/g, (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

export function writeStage(directory: string, stage: Exclude<SecurityStage, 'open'>): void {
  replace(securityFiles(directory).stage, `${stage}\n`, WORLD_READABLE);
}

function authorityOf(directory: string, nodes: readonly ClusterNode[]): KeyAndCertificate {
  const { authority, authorityKey, keystore, folder } = securityFiles(directory);
  const missing = [authority, authorityKey].find((file) => !existsSync(file));
  if (missing === undefined) return readAuthority(authority, authorityKey);
  if (nodes.some(({ id }) => existsSync(keystore(id))))
    throw new CommandFailure(
      'rejected',
      `${missing} is missing; restore it, or stop the cluster, remove ${folder}/*.pem and run moldau secure --renew to create a new CA`,
    );
  const made = newAuthority({ name: `Moldau ${randomBytes(4).toString('hex')}`, days: AUTHORITY_DAYS });
  replace(authorityKey, made.key, OWNER_ONLY);
  replace(authority, made.certificate, WORLD_READABLE);
  return made;
}

/** The file is also the nodes' truststore, so it may contain other authorities, and expired ones with the same key. */
function readAuthority(file: string, keyFile: string): KeyAndCertificate {
  const key = readFileSync(keyFile, 'utf8');
  const blocks = readFileSync(file, 'utf8').match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  try {
    const privateKey = createPrivateKey(key);
    if (privateKey.asymmetricKeyType !== 'ec') throw new Error('it is not an elliptic-curve key, such as P-256');
    const [latest] = blocks
      .map((block) => new X509Certificate(block))
      .filter((certificate) => certificate.checkPrivateKey(privateKey))
      .sort((one, other) => other.validToDate.getTime() - one.validToDate.getTime());
    if (latest === undefined) throw new Error(`it belongs to no certificate in ${file}`);
    return { key, certificate: String(latest) };
  } catch (error) {
    throw new CommandFailure(
      'rejected',
      `no certificate was replaced, because ${keyFile} cannot issue one: ${(error as Error).message}; restore both files of the CA`,
    );
  }
}

/** Returns the truststores to which dynamic settings have switched the peer ports. */
async function switchedTruststores(nodes: readonly ClusterNode[]): Promise<string[]> {
  const { readAppliedStores } = await import('@moldau/server/io');
  return nodes.flatMap(
    ({ dir }) => readAppliedStores(dir).settings[listenerKey('SSL', 'ssl.truststore.location')] ?? [],
  );
}

function hostsOf({ client, peer, http }: ClusterNode): string[] {
  const named = [client, peer, http].map((address) => splitAddress(address).host);
  const isEverywhere = named.some((host) => host === '0.0.0.0' || host === '::');
  const machine = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address));
  return [...named, 'localhost', '127.0.0.1', ...(isEverywhere ? [hostname(), ...machine] : [])];
}

/** Returns the host names of the old certificate. A running node rejects a new one that lacks any of them. */
function previousHosts(keystore: string): string[] {
  if (!existsSync(keystore)) return [];
  const names = new X509Certificate(readFileSync(keystore)).subjectAltName?.split(', ') ?? [];
  return names.map((name) => name.replace(/^(?:DNS|IP Address):/, ''));
}

/** Replaces a file atomically and durably, because a node may read it at any time. */
function replace(path: string, text: string, mode: number): void {
  const next = `${path}.next`;
  mkdirSync(dirname(path), { recursive: true });
  rmSync(next, { force: true });
  writeFileSync(next, text, { mode, flag: 'wx', flush: true });
  renameSync(next, path);
  const folder = openSync(dirname(path), 'r');
  fsyncSync(folder);
  closeSync(folder);
}
