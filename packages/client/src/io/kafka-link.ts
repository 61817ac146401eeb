import { hasTls, MoldauError, splitAddress } from '@moldau/core';
import type { ConnectionFault } from '@moldau/kafka-transport';
import { warnOnce } from '../warn-once.ts';
import type { Link, LinkOptions } from './link.ts';
import { SetupDiagnosis } from './setup-diagnosis.ts';
import { systemClock, systemRandom, systemTimers } from './system-ports.ts';

const IDLE_MS_MAX = 60_000;

/** Loads the transport for Kafka's protocol, which a client of Moldau never needs (KT9). */
export async function kafkaLink({ configuration, authenticator, warn, failed }: LinkOptions): Promise<Link> {
  const { socketTransport } = await import('@moldau/kafka-transport/sockets');
  const usesTls = hasTls(configuration['security.protocol']);
  const tls = usesTls ? (await import('@moldau/security/tls')).clientTlsSettings(configuration) : undefined;
  const bootstrapServers = configuration['bootstrap.servers'];
  const diagnosis = usesTls ? await tlsDiagnosis(bootstrapServers, failed) : undefined;
  const idleMs = configuration['connections.max.idle.ms'];
  /** The last fault of each address. Undefined once the client is connected. */
  let faults: Map<string, ConnectionFault> | undefined = new Map();
  const onFault = (fault: ConnectionFault) => {
    const remedy = fault.kind === 'cluster-id' ? '; a client stays with its first cluster, so connect again' : '';
    if (faults === undefined) return warnOnce(warn, `${fault.kind} ${fault.address}`, () => fault.message + remedy);
    // A broker may close one connection for any reason.
    const isCertain = fault.kind !== 'sasl' || faults.has(fault.address);
    faults.set(fault.address, fault);
    if (isCertain && bootstrapServers.every((address) => faults!.has(address))) failed(errorOf(fault));
  };
  const settings = {
    bootstrapServers,
    tls,
    authenticator,
    clientId: configuration['client.id'] || undefined,
    requestTimeoutMs: configuration['request.timeout.ms'],
    connectionSetupTimeoutMs: configuration['socket.connection.setup.timeout.ms'],
  };
  const transport = socketTransport(
    { clock: systemClock, timers: systemTimers, random: systemRandom },
    {
      settings,
      idleMs: idleMs < 0 ? IDLE_MS_MAX : Math.min(idleMs, IDLE_MS_MAX),
      metadataMaxAgeMs: configuration['metadata.max.age.ms'],
      onFault,
      onUnreachable: (address) => diagnosis?.setupFailed({ address, step: 'security' }),
    },
  );
  return {
    transport,
    async connected() {
      diagnosis?.close();
      await transport.checkBootstrapServers();
      const found = [...faults!.values()];
      const foreign = found.find(({ kind }) => kind === 'cluster-id');
      if (foreign !== undefined) throw errorOf(foreign);
      faults = undefined;
      for (const fault of found) if (fault.kind !== 'sasl') onFault(fault);
    },
    explain(error) {
      diagnosis?.close();
      const [fault] = faults?.values() ?? [];
      return fault !== undefined && (error as MoldauError).error === 'BROKER_NOT_AVAILABLE'
        ? errorOf(fault)
        : (diagnosis?.explain(error) ?? error);
    },
  };
}

/** Finds out whether the brokers end the TLS handshakes because they do not use TLS. */
async function tlsDiagnosis(bootstrap: readonly string[], failed: LinkOptions['failed']): Promise<SetupDiagnosis> {
  const { connect } = await import('node:net');
  const dial = (address: string) => connect(splitAddress(address)).on('error', () => {});
  return new SetupDiagnosis({ bootstrap, dial, secure: undefined, hasCertificate: false, failed });
}

function errorOf({ kind, message }: ConnectionFault): MoldauError {
  if (kind === 'cluster-id')
    return new MoldauError('INCONSISTENT_CLUSTER_ID', message, {
      hint: 'list the bootstrap servers of one cluster',
      isLocal: true,
    });
  const names = {
    tls: 'INVALID_CONFIG',
    sasl: 'SASL_AUTHENTICATION_FAILED',
    protocol: 'BROKER_NOT_AVAILABLE',
  } as const;
  return new MoldauError(names[kind], message, { isLocal: true });
}
