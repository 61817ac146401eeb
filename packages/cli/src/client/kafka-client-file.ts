import {
  type ClientConfiguration,
  hasSasl,
  invalidConfig,
  MoldauError,
  resolveClientConfiguration,
} from '@moldau/core';
import type { KafkaClientSettings, SaslSettings } from '@moldau/kafka-client';
import { passwordLogin } from '@moldau/security';
import { clientTlsSettings } from '@moldau/security/tls';
import { CommandFailure } from '../command-failure.ts';
import { readPropertiesFile } from '../properties-file.ts';
import { printNotice } from '../terminal/print.ts';
import { parseAddresses } from './parse-addresses.ts';

/** The settings of a client file that have an effect on a Kafka protocol connection. */
const applied =
  /^(?:bootstrap\.servers|client\.id|request\.timeout\.ms|socket\.connection\.setup\.timeout\.ms|security\.protocol|username|password|ssl\..*|sasl\..*)$/;

/**
 * Reads a Kafka client `.properties` file, with the key stores that it names. Without a file the connection is
 * plaintext. `option` names the file in messages. Settings without effect are reported on stderr.
 */
export function readKafkaClientFile(path: string | undefined, option: string): Omit<KafkaClientSettings, 'clusterId'> {
  if (path === undefined) return { bootstrapServers: [] };
  const where = `${option} ${path}`;
  const { configuration, given, notes, errors } = resolveClientConfiguration({ properties: readPropertiesFile(path) });
  if (errors.length > 0) throw new CommandFailure('rejected', `${where}: ${errors.join('; ')}`);
  const ignored = [...given].filter((name) => !applied.test(name));
  for (const note of notes) printNotice(`${where}: ${note}`);
  if (ignored.length > 0) printNotice(`${where}: only connection settings apply, so not ${ignored.join(', ')}`);
  const ifGiven = <Name extends keyof ClientConfiguration>(name: Name) =>
    given.has(name) ? configuration[name] : undefined;
  try {
    return {
      bootstrapServers: ifGiven('bootstrap.servers') ?? [],
      clientId: ifGiven('client.id'),
      requestTimeoutMs: ifGiven('request.timeout.ms'),
      connectionSetupTimeoutMs: ifGiven('socket.connection.setup.timeout.ms'),
      sasl: saslOf(configuration),
      tls: configuration['security.protocol'].endsWith('SSL') ? clientTlsSettings(configuration) : undefined,
    };
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    throw new CommandFailure('rejected', `${where}: ${[error.parts().what, error.hint ?? []].flat().join('; ')}`);
  }
}

/**
 * Returns the addresses of `--source` or `--target`, else those of that side's client file, else none. Throws a
 * CommandFailure if one is malformed, or promises TLS that the connection does not use.
 */
export function clusterAddresses(
  side: string,
  option: string | undefined,
  file: Pick<KafkaClientSettings, 'bootstrapServers' | 'tls'> | undefined,
  usesTls: boolean = file?.tls !== undefined,
): string[] {
  const text = option ?? file?.bootstrapServers.join();
  if (text === undefined || (option === undefined && text === '')) return [];
  const where = option === undefined ? `--${side}-config: bootstrap.servers` : `--${side}`;
  const remedy = `set security.protocol to SSL or SASL_SSL in the --${side}-config file, or remove the prefix`;
  return parseAddresses(where, text, usesTls, remedy);
}

function saslOf(configuration: ClientConfiguration): SaslSettings | undefined {
  const usesToken =
    configuration['sasl.mechanism'] === 'OAUTHBEARER' || configuration['sasl.oauthbearer.token.file'] !== null;
  if (usesToken && hasSasl(configuration['security.protocol']))
    throw invalidConfig(
      'OAUTHBEARER is not supported for this connection',
      'use SCRAM-SHA-256, SCRAM-SHA-512, PLAIN or a client certificate',
    );
  return passwordLogin(configuration);
}
