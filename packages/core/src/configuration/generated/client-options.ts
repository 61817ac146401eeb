// Generated from ../client-settings.ts by `npm run generate`; change it there.
import type { clientSettings } from '../client-settings.ts';
import type { ValueOf } from '../setting.ts';

type Value<Name extends keyof typeof clientSettings> = ValueOf<(typeof clientSettings)[Name]>;

/** Client settings as the SDK takes them: `{ lingerMs: 5, acks: 'all' }`. */
export interface ClientOptions {
  /** Any brokers of the cluster, as host:port; the rest is learnt from them. Default: `127.0.0.1:9092`. */
  readonly bootstrapServers?: Value<'bootstrap.servers'>;
  /** Name of the client. Brokers use it for quotas and in the audit log. Default: empty. */
  readonly clientId?: Value<'client.id'>;
  /** Where this client stands; a broker may send a consumer to a replica in the same rack. Default: empty. */
  readonly clientRack?: Value<'client.rack'>;
  /** A request without an answer for this long counts as failed and may be retried. Default: `30000`. */
  readonly requestTimeoutMs?: Value<'request.timeout.ms'>;
  /** Time for a call of an admin client or consumer, retries included. Default: `60000`. */
  readonly defaultApiTimeoutMs?: Value<'default.api.timeout.ms'>;
  /** How often a failed request is sent again; delivery.timeout.ms ends it sooner. Default: `2147483647`. */
  readonly retries?: Value<'retries'>;
  /** Pause before the first retry; doubles with each. Default: `100`. */
  readonly retryBackoffMs?: Value<'retry.backoff.ms'>;
  /** Longest pause between retries. Default: `1000`. */
  readonly retryBackoffMaxMs?: Value<'retry.backoff.max.ms'>;
  /** Pause before a lost connection is opened again; doubles with each failure. Default: `50`. */
  readonly reconnectBackoffMs?: Value<'reconnect.backoff.ms'>;
  /** Longest pause between such attempts. Default: `1000`. */
  readonly reconnectBackoffMaxMs?: Value<'reconnect.backoff.max.ms'>;
  /** Maximum time for the handshakes of an outgoing connection; doubles with each timeout in a row. Requests fail over after 2 s while the setup continues. A DNS lookup is never cut short. Default: `10000`. */
  readonly socketConnectionSetupTimeoutMs?: Value<'socket.connection.setup.timeout.ms'>;
  /** Upper limit of socket.connection.setup.timeout.ms, also for the first attempt. A TLS handshake never has more than 10 s. Default: `30000`. */
  readonly socketConnectionSetupTimeoutMaxMs?: Value<'socket.connection.setup.timeout.max.ms'>;
  /** A connection unused for this long is closed. Default: `540000`. */
  readonly connectionsMaxIdleMs?: Value<'connections.max.idle.ms'>;
  /** What is known of the cluster is asked for again after this time. Default: `300000`. */
  readonly metadataMaxAgeMs?: Value<'metadata.max.age.ms'>;
  /** What the listener speaks: with SSL it has TLS, with SASL it wants a login. Default: `PLAINTEXT`. */
  readonly securityProtocol?: Value<'security.protocol'>;
  /** File with the private key and its certificates, as PEM or PKCS12. Default: unset. */
  readonly sslKeystoreLocation?: Value<'ssl.keystore.location'>;
  /** File with the private key, where ssl.keystore.location holds only the certificates, as tls.key beside tls.crt. Default: unset. */
  readonly sslKeystoreKeyLocation?: Value<'ssl.keystore.key.location'>;
  /** PEM or PKCS12; with JKS the first bytes of the file decide between these two. Default: `JKS`. */
  readonly sslKeystoreType?: Value<'ssl.keystore.type'>;
  /** Password of a PKCS12 keystore. Default: unset. */
  readonly sslKeystorePassword?: Value<'ssl.keystore.password'> | string;
  /** Password of an encrypted PEM key. Default: unset. */
  readonly sslKeyPassword?: Value<'ssl.key.password'> | string;
  /** The private key as PEM text, instead of a file. Default: unset. */
  readonly sslKeystoreKey?: Value<'ssl.keystore.key'> | string;
  /** The certificate of that key and those of its issuers, as PEM text. Default: unset. */
  readonly sslKeystoreCertificateChain?: Value<'ssl.keystore.certificate.chain'> | string;
  /** File with the trusted authorities, as PEM or PKCS12; unset: those of Node.js, for outgoing connections only. Default: unset. */
  readonly sslTruststoreLocation?: Value<'ssl.truststore.location'>;
  /** PEM or PKCS12; with JKS the first bytes of the file decide between these two. Default: `JKS`. */
  readonly sslTruststoreType?: Value<'ssl.truststore.type'>;
  /** Password of a PKCS12 truststore. Default: unset. */
  readonly sslTruststorePassword?: Value<'ssl.truststore.password'> | string;
  /** The trusted authorities as PEM text, instead of a file. Default: unset. */
  readonly sslTruststoreCertificates?: Value<'ssl.truststore.certificates'> | string;
  /** Versions of TLS that may be agreed; older ones than these are refused. Default: `TLSv1.2,TLSv1.3`. */
  readonly sslEnabledProtocols?: Value<'ssl.enabled.protocols'>;
  /** The newest version that an outgoing connection offers. Default: `TLSv1.3`. */
  readonly sslProtocol?: Value<'ssl.protocol'>;
  /** Cipher suites that may be agreed, by their names in Java; empty: those of Node.js. Default: empty. */
  readonly sslCipherSuites?: Value<'ssl.cipher.suites'>;
  /** With https an outgoing connection wants the name of its host in the certificate; empty turns that off. Default: `https`. */
  readonly sslEndpointIdentificationAlgorithm?: Value<'ssl.endpoint.identification.algorithm'>;
  /** Refused beside TLS: the class would have decided whom to trust. Default: unset. */
  readonly sslEngineFactoryClass?: Value<'ssl.engine.factory.class'>;
  /** How to log in; unset: OAUTHBEARER with a token, PLAIN with a PlainLoginModule, else SCRAM-SHA-512. Default: unset. */
  readonly saslMechanism?: Value<'sasl.mechanism'>;
  /** Who logs in. Default: unset. */
  readonly username?: Value<'username'>;
  /** The password of that user. Default: unset. */
  readonly password?: Value<'password'> | string;
  /** Both as Kafka's clients take them: a login module with username and password. Default: unset. */
  readonly saslJaasConfig?: Value<'sasl.jaas.config'> | string;
  /** A file that holds the token to log in with. It is read anew for each login. Default: unset. */
  readonly saslOauthbearerTokenFile?: Value<'sasl.oauthbearer.token.file'>;
  /** Who must have a record before it counts as sent: all in-sync replicas, the leader, or nobody. Default: `all`. */
  readonly acks?: Value<'acks'> | 0 | 1 | -1;
  /** Whether retries can neither double nor reorder records. Default: `true`. */
  readonly enableIdempotence?: Value<'enable.idempotence'>;
  /** Name under which a producer writes transactions and fences its predecessor. Default: unset. */
  readonly transactionalId?: Value<'transactional.id'>;
  /** A transaction open for this long is aborted. Default: `60000`. */
  readonly transactionTimeoutMs?: Value<'transaction.timeout.ms'>;
  /** How long a record waits for others to share a batch. Default: `5`. */
  readonly lingerMs?: Value<'linger.ms'>;
  /** A batch is sent when it is this large; a larger record travels alone. Default: `16384`. */
  readonly batchSize?: Value<'batch.size'>;
  /** Records not yet sent at most; beyond it send waits. Default: `33554432`. */
  readonly bufferMemory?: Value<'buffer.memory'>;
  /** How long send waits for room or metadata before it fails. Default: `60000`. */
  readonly maxBlockMs?: Value<'max.block.ms'>;
  /** A larger record fails at once; a request holds at most this much, and never more than the 60 MiB that consumers can unpack. Default: `1048576`. */
  readonly maxRequestSize?: Value<'max.request.size'>;
  /** A record not acknowledged this long after send fails. Default: `120000`. */
  readonly deliveryTimeoutMs?: Value<'delivery.timeout.ms'>;
  /** Requests sent to a broker before the first is answered; at most 5 with idempotence. Default: `5`. */
  readonly maxInFlightRequestsPerConnection?: Value<'max.in.flight.requests.per.connection'>;
  /** Compression of batches. Default: `none`. */
  readonly compressionType?: Value<'compression.type'>;
  /** Group whose members share the partitions and whose offsets are kept. Default: unset. */
  readonly groupId?: Value<'group.id'>;
  /** Fixed name of a member, so that its restart moves no partitions. Default: unset. */
  readonly groupInstanceId?: Value<'group.instance.id'>;
  /** Whether members assign partitions among themselves or the broker does. **Changes nothing**: the SDK always uses the consumer protocol (KIP-848). Default: `classic`. */
  readonly groupProtocol?: Value<'group.protocol'>;
  /** Where a consumer begins without a valid offset; none fails instead. Default: `latest`. */
  readonly autoOffsetReset?: Value<'auto.offset.reset'>;
  /** Whether records of open and aborted transactions are seen. Default: `read_committed`. */
  readonly isolationLevel?: Value<'isolation.level'>;
  /** The broker answers as soon as it has this much. Default: `1`. */
  readonly fetchMinBytes?: Value<'fetch.min.bytes'>;
  /** The broker answers after this time even with less. Default: `500`. */
  readonly fetchMaxWaitMs?: Value<'fetch.max.wait.ms'>;
  /** Largest answer; a larger first batch still comes whole. Default: `52428800`. */
  readonly fetchMaxBytes?: Value<'fetch.max.bytes'>;
  /** Most bytes of one partition per answer; a larger first batch still comes whole. Default: `1048576`. */
  readonly maxPartitionFetchBytes?: Value<'max.partition.fetch.bytes'>;
  /** Records handed over at a time at most. Default: `500`. */
  readonly maxPollRecords?: Value<'max.poll.records'>;
  /** A consumer that takes no records, or whose handlers in run all stay away, for this long leaves its group. Default: `300000`. */
  readonly maxPollIntervalMs?: Value<'max.poll.interval.ms'>;
  /** A member silent for this long leaves its group. **Changes nothing**: brokers set it for all members of a group, by group.consumer.*. Default: `45000`. */
  readonly sessionTimeoutMs?: Value<'session.timeout.ms'>;
  /** How often a member reports to its coordinator. **Changes nothing**: brokers set it for all members of a group, by group.consumer.*. Default: `3000`. */
  readonly heartbeatIntervalMs?: Value<'heartbeat.interval.ms'>;
  /** Whether offsets of records handed over are committed by themselves. Default: `true`. */
  readonly enableAutoCommit?: Value<'enable.auto.commit'>;
  /** How often that happens. Default: `5000`. */
  readonly autoCommitIntervalMs?: Value<'auto.commit.interval.ms'>;
}

/** Client settings as a producer takes them. */
export interface ProducerClientOptions extends ClientOptions {
  /** @deprecated A producer ignores this option. */
  readonly clientRack?: Exclude<ClientOptions['clientRack'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly groupId?: Exclude<ClientOptions['groupId'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly groupInstanceId?: Exclude<ClientOptions['groupInstanceId'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly groupProtocol?: Exclude<ClientOptions['groupProtocol'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly autoOffsetReset?: Exclude<ClientOptions['autoOffsetReset'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly isolationLevel?: Exclude<ClientOptions['isolationLevel'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly fetchMinBytes?: Exclude<ClientOptions['fetchMinBytes'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly fetchMaxWaitMs?: Exclude<ClientOptions['fetchMaxWaitMs'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly fetchMaxBytes?: Exclude<ClientOptions['fetchMaxBytes'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly maxPartitionFetchBytes?: Exclude<ClientOptions['maxPartitionFetchBytes'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly maxPollRecords?: Exclude<ClientOptions['maxPollRecords'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly maxPollIntervalMs?: Exclude<ClientOptions['maxPollIntervalMs'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly sessionTimeoutMs?: Exclude<ClientOptions['sessionTimeoutMs'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly heartbeatIntervalMs?: Exclude<ClientOptions['heartbeatIntervalMs'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly enableAutoCommit?: Exclude<ClientOptions['enableAutoCommit'], undefined>;
  /** @deprecated A producer ignores this option. */
  readonly autoCommitIntervalMs?: Exclude<ClientOptions['autoCommitIntervalMs'], undefined>;
}

/** Client settings as a consumer takes them. */
export interface ConsumerClientOptions extends ClientOptions {
  /** @deprecated A consumer ignores this option. */
  readonly retries?: Exclude<ClientOptions['retries'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly acks?: Exclude<ClientOptions['acks'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly enableIdempotence?: Exclude<ClientOptions['enableIdempotence'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly transactionalId?: Exclude<ClientOptions['transactionalId'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly transactionTimeoutMs?: Exclude<ClientOptions['transactionTimeoutMs'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly lingerMs?: Exclude<ClientOptions['lingerMs'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly batchSize?: Exclude<ClientOptions['batchSize'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly bufferMemory?: Exclude<ClientOptions['bufferMemory'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly maxBlockMs?: Exclude<ClientOptions['maxBlockMs'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly maxRequestSize?: Exclude<ClientOptions['maxRequestSize'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly deliveryTimeoutMs?: Exclude<ClientOptions['deliveryTimeoutMs'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly maxInFlightRequestsPerConnection?: Exclude<ClientOptions['maxInFlightRequestsPerConnection'], undefined>;
  /** @deprecated A consumer ignores this option. */
  readonly compressionType?: Exclude<ClientOptions['compressionType'], undefined>;
}
