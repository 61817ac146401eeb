// Generated from ../client-settings.ts by `npm run generate`; change it there.
import type { clientSettings } from '../client-settings.ts';
import type { ValueOf } from '../setting.ts';

type Value<Name extends keyof typeof clientSettings> = ValueOf<(typeof clientSettings)[Name]>;

/** Client settings as the SDK takes them: `{ lingerMs: 5, acks: 'all' }`. */
export interface ClientOptions {
  /** Brokers for the initial connection, as host:port. The client discovers the rest of the cluster from them. Default: `127.0.0.1:9092`. */
  readonly bootstrapServers?: Value<'bootstrap.servers'> | undefined;
  /** Name of the client. Brokers use it for quotas and in the audit log. Default: empty. */
  readonly clientId?: Value<'client.id'> | undefined;
  /** Rack of this client. A broker may redirect a consumer to a replica in the same rack. Default: empty. */
  readonly clientRack?: Value<'client.rack'> | undefined;
  /** Maximum time to wait for a response. After that the request fails and may be retried. Default: `30000`. */
  readonly requestTimeoutMs?: Value<'request.timeout.ms'> | undefined;
  /** Default timeout of admin and consumer calls, including retries. Default: `60000`. */
  readonly defaultApiTimeoutMs?: Value<'default.api.timeout.ms'> | undefined;
  /** Maximum number of retries of a failed request. Retries also stop when delivery.timeout.ms expires. Default: `2147483647`. */
  readonly retries?: Value<'retries'> | undefined;
  /** Delay before the first retry. It doubles with each further retry. While a call looks up a leader or a coordinator, it grows only to a tenth of the time waited. Default: `100`. */
  readonly retryBackoffMs?: Value<'retry.backoff.ms'> | undefined;
  /** Maximum delay between retries. Default: `1000`. */
  readonly retryBackoffMaxMs?: Value<'retry.backoff.max.ms'> | undefined;
  /** Delay before reconnecting to a broker. It doubles with each consecutive failure, and varies by up to 20%. Default: `50`. */
  readonly reconnectBackoffMs?: Value<'reconnect.backoff.ms'> | undefined;
  /** Maximum delay between attempts to reconnect. Default: `1000`. */
  readonly reconnectBackoffMaxMs?: Value<'reconnect.backoff.max.ms'> | undefined;
  /** Maximum time for the handshakes of an outgoing connection. It doubles with each consecutive timeout. Requests fail over after 2 s while the setup continues. A DNS lookup is never interrupted. Default: `10000`. */
  readonly socketConnectionSetupTimeoutMs?: Value<'socket.connection.setup.timeout.ms'> | undefined;
  /** Upper limit of socket.connection.setup.timeout.ms, which also applies to the first attempt. A TLS handshake is always limited to 10 s. Default: `30000`. */
  readonly socketConnectionSetupTimeoutMaxMs?: Value<'socket.connection.setup.timeout.max.ms'> | undefined;
  /** Time after which a client of Apache Kafka closes an idle connection. It is capped at one minute, and has no effect over gRPC. Default: `540000`. */
  readonly connectionsMaxIdleMs?: Value<'connections.max.idle.ms'> | undefined;
  /** Time after which the client refreshes its cluster metadata. On Apache Kafka the default is 30000. Default: `300000`. */
  readonly metadataMaxAgeMs?: Value<'metadata.max.age.ms'> | undefined;
  /** Protocol of the listener that the client connects to. SSL enables TLS, and SASL enables authentication. Default: `PLAINTEXT`. */
  readonly securityProtocol?: Value<'security.protocol'> | undefined;
  /** File with the private key and its certificate chain, in PEM or PKCS12 format. Default: unset. */
  readonly sslKeystoreLocation?: Value<'ssl.keystore.location'> | undefined;
  /** File with the private key, if ssl.keystore.location contains only certificates, as with tls.key and tls.crt. Default: unset. */
  readonly sslKeystoreKeyLocation?: Value<'ssl.keystore.key.location'> | undefined;
  /** Format of the keystore: PEM or PKCS12. With JKS, one of these two is detected from the file. Default: `JKS`. */
  readonly sslKeystoreType?: Value<'ssl.keystore.type'> | undefined;
  /** Password of a PKCS12 keystore. Default: unset. */
  readonly sslKeystorePassword?: Value<'ssl.keystore.password'> | string | undefined;
  /** Password of an encrypted PEM key. Default: unset. */
  readonly sslKeyPassword?: Value<'ssl.key.password'> | string | undefined;
  /** Private key as PEM text, instead of a keystore file. Default: unset. */
  readonly sslKeystoreKey?: Value<'ssl.keystore.key'> | string | undefined;
  /** Certificate chain of ssl.keystore.key as PEM text. Default: unset. */
  readonly sslKeystoreCertificateChain?: Value<'ssl.keystore.certificate.chain'> | string | undefined;
  /** File with the trusted CA certificates, in PEM or PKCS12 format. If unset, outgoing connections trust the CAs of Node.js. Default: unset. */
  readonly sslTruststoreLocation?: Value<'ssl.truststore.location'> | undefined;
  /** Format of the truststore: PEM or PKCS12. With JKS, one of these two is detected from the file. Default: `JKS`. */
  readonly sslTruststoreType?: Value<'ssl.truststore.type'> | undefined;
  /** Password of a PKCS12 truststore. Default: unset. */
  readonly sslTruststorePassword?: Value<'ssl.truststore.password'> | string | undefined;
  /** Trusted CA certificates as PEM text, instead of a truststore file. Default: unset. */
  readonly sslTruststoreCertificates?: Value<'ssl.truststore.certificates'> | string | undefined;
  /** TLS versions that may be negotiated. Versions before TLSv1.2 are never used, even if they are listed. Default: `TLSv1.2,TLSv1.3`. */
  readonly sslEnabledProtocols?: Value<'ssl.enabled.protocols'> | undefined;
  /** Newest TLS version that an outgoing connection offers. Default: `TLSv1.3`. */
  readonly sslProtocol?: Value<'ssl.protocol'> | undefined;
  /** Cipher suites that may be negotiated, by their Java names. If empty, the defaults of Node.js apply. Default: empty. */
  readonly sslCipherSuites?: Value<'ssl.cipher.suites'> | undefined;
  /** With https, an outgoing connection verifies the host name against the certificate. An empty value disables the check. Default: `https`. */
  readonly sslEndpointIdentificationAlgorithm?: Value<'ssl.endpoint.identification.algorithm'> | undefined;
  /** Not supported. With TLS it is rejected instead of ignored, because the class could decide which certificates are trusted. Default: unset. */
  readonly sslEngineFactoryClass?: Value<'ssl.engine.factory.class'> | undefined;
  /** SASL mechanism. If unset, it is OAUTHBEARER with a token, PLAIN with a PlainLoginModule, and otherwise SCRAM-SHA-512. Default: unset. */
  readonly saslMechanism?: Value<'sasl.mechanism'> | undefined;
  /** User name for PLAIN or SCRAM authentication. Default: unset. */
  readonly username?: Value<'username'> | undefined;
  /** Password for PLAIN or SCRAM authentication. Default: unset. */
  readonly password?: Value<'password'> | string | undefined;
  /** JAAS login module with username and password, in the format of Kafka's clients. Default: unset. */
  readonly saslJaasConfig?: Value<'sasl.jaas.config'> | string | undefined;
  /** File that contains the OAUTHBEARER token. It is reread for each authentication. Default: unset. */
  readonly saslOauthbearerTokenFile?: Value<'sasl.oauthbearer.token.file'> | undefined;
  /** SASL extensions that are sent with the OAUTHBEARER token, as NAME=VALUE pairs (KIP-342). librdkafka has the same setting. Default: unset. */
  readonly saslOauthbearerExtensions?: Value<'sasl.oauthbearer.extensions'> | undefined;
  /** Which replicas must have a record before the send succeeds: all in-sync replicas (all), only the leader (1), or none (0). Default: `all`. */
  readonly acks?: Value<'acks'> | 0 | 1 | -1 | undefined;
  /** Whether the producer is idempotent, so that retries neither duplicate nor reorder records. Default: `true`. */
  readonly enableIdempotence?: Value<'enable.idempotence'> | undefined;
  /** Enables transactions. A new producer with this id fences the previous one. Default: unset. */
  readonly transactionalId?: Value<'transactional.id'> | undefined;
  /** Maximum time that a transaction may stay open before the coordinator aborts it. Default: `60000`. */
  readonly transactionTimeoutMs?: Value<'transaction.timeout.ms'> | undefined;
  /** Maximum time that the producer waits for more records to fill a batch. Default: `5`. */
  readonly lingerMs?: Value<'linger.ms'> | undefined;
  /** Size in bytes at which a batch is sent. A larger record gets a batch of its own. Default: `16384`. */
  readonly batchSize?: Value<'batch.size'> | undefined;
  /** Maximum bytes of records that the producer buffers. When the buffer is full, `send()` waits. Default: `33554432`. */
  readonly bufferMemory?: Value<'buffer.memory'> | undefined;
  /** Maximum time that `send()` waits for buffer space or metadata before it fails. Default: `60000`. */
  readonly maxBlockMs?: Value<'max.block.ms'> | undefined;
  /** Maximum size of a produce request in bytes. A larger record fails immediately. It is capped at the 60 MiB that consumers can decompress. Default: `1048576`. */
  readonly maxRequestSize?: Value<'max.request.size'> | undefined;
  /** Maximum time between `send()` and the acknowledgment, including retries. After that the record fails. Default: `120000`. */
  readonly deliveryTimeoutMs?: Value<'delivery.timeout.ms'> | undefined;
  /** Maximum number of unacknowledged requests to one broker. With idempotence the limit is 5. Default: `5`. */
  readonly maxInFlightRequestsPerConnection?: Value<'max.in.flight.requests.per.connection'> | undefined;
  /** Codec with which the producer compresses record batches. Default: `none`. */
  readonly compressionType?: Value<'compression.type'> | undefined;
  /** Consumer group to join. Its members share the partitions, and offsets are committed under this id. Default: unset. */
  readonly groupId?: Value<'group.id'> | undefined;
  /** Makes the consumer a static member with this id, so that restarting it causes no rebalance. Default: unset. */
  readonly groupInstanceId?: Value<'group.instance.id'> | undefined;
  /** Rebalance protocol on Apache Kafka: members assign the partitions (classic), or the coordinator does (consumer, KIP-848). With consumer, the SDK falls back to classic where the cluster or the group requires it. Over gRPC it always uses consumer. Default: `consumer`. */
  readonly groupProtocol?: Value<'group.protocol'> | undefined;
  /** Partition assignor that the consumer requests for its group. If no member requests one, the coordinator uses the first of group.consumer.assignors. Default: unset. */
  readonly groupRemoteAssignor?: Value<'group.remote.assignor'> | undefined;
  /** Where a consumer starts if it has no valid offset. With none it fails instead. Default: `latest`. */
  readonly autoOffsetReset?: Value<'auto.offset.reset'> | undefined;
  /** With read_committed, a consumer does not receive records of open or aborted transactions. Default: `read_committed`. */
  readonly isolationLevel?: Value<'isolation.level'> | undefined;
  /** Minimum bytes that the broker collects before it responds to a fetch. Default: `1`. */
  readonly fetchMinBytes?: Value<'fetch.min.bytes'> | undefined;
  /** Maximum time that the broker waits for fetch.min.bytes before it responds. Default: `500`. */
  readonly fetchMaxWaitMs?: Value<'fetch.max.wait.ms'> | undefined;
  /** Maximum size of a fetch response, up to a sixteenth of fetch.buffer.bytes. The first batch is returned even if it is larger. Default: `52428800`. */
  readonly fetchMaxBytes?: Value<'fetch.max.bytes'> | undefined;
  /** Memory of one consumer or queue for the records that it has fetched and the application has not received, across all partitions and after decompression. Default: `67108864`. */
  readonly fetchBufferBytes?: Value<'fetch.buffer.bytes'> | undefined;
  /** Maximum bytes per partition in a fetch response. A consumer of many partitions requests less, to stay within fetch.buffer.bytes. The first batch is returned even if it is larger. Default: `1048576`. */
  readonly maxPartitionFetchBytes?: Value<'max.partition.fetch.bytes'> | undefined;
  /** Maximum number of records that one poll returns. Default: `500`. */
  readonly maxPollRecords?: Value<'max.poll.records'> | undefined;
  /** Maximum time between polls. A consumer that exceeds it leaves the group. Under `run()` it limits the time in which no handler returns. Default: `300000`. */
  readonly maxPollIntervalMs?: Value<'max.poll.interval.ms'> | undefined;
  /** Time without a heartbeat after which a member is removed from a classic group on Apache Kafka. For other groups the broker sets it, through group.consumer.session.timeout.ms. Default: `45000`. */
  readonly sessionTimeoutMs?: Value<'session.timeout.ms'> | undefined;
  /** Interval between heartbeats in a classic group on Apache Kafka, at most half of session.timeout.ms. For other groups the broker sets it, through group.consumer.heartbeat.interval.ms. Default: `3000`. */
  readonly heartbeatIntervalMs?: Value<'heartbeat.interval.ms'> | undefined;
  /** Whether the consumer automatically commits the offsets of the records that it has delivered. Default: `true`. */
  readonly enableAutoCommit?: Value<'enable.auto.commit'> | undefined;
  /** Interval between automatic offset commits. Default: `5000`. */
  readonly autoCommitIntervalMs?: Value<'auto.commit.interval.ms'> | undefined;
}

/** Client settings as a producer takes them. */
export interface ProducerClientOptions extends ClientOptions {
  /** @deprecated A producer ignores this option. */
  readonly clientRack?: ClientOptions['clientRack'];
  /** @deprecated A producer ignores this option. */
  readonly groupId?: ClientOptions['groupId'];
  /** @deprecated A producer ignores this option. */
  readonly groupInstanceId?: ClientOptions['groupInstanceId'];
  /** @deprecated A producer ignores this option. */
  readonly groupProtocol?: ClientOptions['groupProtocol'];
  /** @deprecated A producer ignores this option. */
  readonly groupRemoteAssignor?: ClientOptions['groupRemoteAssignor'];
  /** @deprecated A producer ignores this option. */
  readonly autoOffsetReset?: ClientOptions['autoOffsetReset'];
  /** @deprecated A producer ignores this option. */
  readonly isolationLevel?: ClientOptions['isolationLevel'];
  /** @deprecated A producer ignores this option. */
  readonly fetchMinBytes?: ClientOptions['fetchMinBytes'];
  /** @deprecated A producer ignores this option. */
  readonly fetchMaxWaitMs?: ClientOptions['fetchMaxWaitMs'];
  /** @deprecated A producer ignores this option. */
  readonly fetchMaxBytes?: ClientOptions['fetchMaxBytes'];
  /** @deprecated A producer ignores this option. */
  readonly fetchBufferBytes?: ClientOptions['fetchBufferBytes'];
  /** @deprecated A producer ignores this option. */
  readonly maxPartitionFetchBytes?: ClientOptions['maxPartitionFetchBytes'];
  /** @deprecated A producer ignores this option. */
  readonly maxPollRecords?: ClientOptions['maxPollRecords'];
  /** @deprecated A producer ignores this option. */
  readonly maxPollIntervalMs?: ClientOptions['maxPollIntervalMs'];
  /** @deprecated A producer ignores this option. */
  readonly sessionTimeoutMs?: ClientOptions['sessionTimeoutMs'];
  /** @deprecated A producer ignores this option. */
  readonly heartbeatIntervalMs?: ClientOptions['heartbeatIntervalMs'];
  /** @deprecated A producer ignores this option. */
  readonly enableAutoCommit?: ClientOptions['enableAutoCommit'];
  /** @deprecated A producer ignores this option. */
  readonly autoCommitIntervalMs?: ClientOptions['autoCommitIntervalMs'];
}

/** Client settings as a consumer takes them. */
export interface ConsumerClientOptions extends ClientOptions {
  /** @deprecated A consumer ignores this option. */
  readonly retries?: ClientOptions['retries'];
  /** @deprecated A consumer ignores this option. */
  readonly acks?: ClientOptions['acks'];
  /** @deprecated A consumer ignores this option. */
  readonly enableIdempotence?: ClientOptions['enableIdempotence'];
  /** @deprecated A consumer ignores this option. */
  readonly transactionalId?: ClientOptions['transactionalId'];
  /** @deprecated A consumer ignores this option. */
  readonly transactionTimeoutMs?: ClientOptions['transactionTimeoutMs'];
  /** @deprecated A consumer ignores this option. */
  readonly lingerMs?: ClientOptions['lingerMs'];
  /** @deprecated A consumer ignores this option. */
  readonly batchSize?: ClientOptions['batchSize'];
  /** @deprecated A consumer ignores this option. */
  readonly bufferMemory?: ClientOptions['bufferMemory'];
  /** @deprecated A consumer ignores this option. */
  readonly maxBlockMs?: ClientOptions['maxBlockMs'];
  /** @deprecated A consumer ignores this option. */
  readonly maxRequestSize?: ClientOptions['maxRequestSize'];
  /** @deprecated A consumer ignores this option. */
  readonly deliveryTimeoutMs?: ClientOptions['deliveryTimeoutMs'];
  /** @deprecated A consumer ignores this option. */
  readonly maxInFlightRequestsPerConnection?: ClientOptions['maxInFlightRequestsPerConnection'];
  /** @deprecated A consumer ignores this option. */
  readonly compressionType?: ClientOptions['compressionType'];
}
