/** Kafka settings that are accepted but have no effect, keyed by the reason that is shown to the user. */
export const namesWithoutEffect: Readonly<Record<string, readonly string[]>> = {
  'there is no ZooKeeper, because the nodes store the metadata themselves': ['zookeeper.*'],
  'create topics with `moldau topics create`': ['create.topics'],
  'one event loop does this work; run more brokers to use more cores': [
    'num.io.threads',
    'num.network.threads',
    'background.threads',
    'num.replica.fetchers',
    'num.replica.alter.log.dirs.threads',
    'group.coordinator.threads',
    'group.coordinator.background.threads',
    'group.consumer.assignor.offload.enable',
    'share.coordinator.threads',
    'num.recovery.threads.per.data.dir',
  ],
  'the operating system sizes socket buffers': [
    'socket.send.buffer.bytes',
    'socket.receive.buffer.bytes',
    'replica.socket.receive.buffer.bytes',
  ],
  'nodes communicate over their peer listener': ['control.plane.listener.name', 'controller.socket.timeout.ms'],
  'node ids are never generated; set node.id': ['broker.id.generation.enable', 'reserved.broker.max.id'],
  'versions are negotiated through metadata.version': ['inter.broker.protocol.version'],
  'only the current record format is written and read': [
    'log.message.format.version',
    'log.message.downconversion.enable',
  ],
  'commits always wait for all in-sync replicas': ['offsets.commit.required.acks'],
  'leadership is rebalanced whenever a preferred leader is in sync': ['leader.imbalance.per.broker.percentage'],
  'a controlled shutdown continues until it completes or is interrupted': [
    'controlled.shutdown.max.retries',
    'controlled.shutdown.retry.backoff.ms',
  ],
  'delayed requests are removed when they complete': [
    'fetch.purgatory.purge.interval.requests',
    'producer.purgatory.purge.interval.requests',
    'delete.records.purgatory.purge.interval.requests',
  ],
  'the broker limits the bytes of queued requests instead; set queued.max.request.bytes': ['queued.max.requests'],
  'quotas are dynamic; set them for a user or a client id': ['quota.producer.default', 'quota.consumer.default'],
  'it protected passwords kept in ZooKeeper': ['password.encoder.*'],
  'there is no Java virtual machine; the container limit determines the memory of a node': [
    'heap.opts',
    'jvm.performance.opts',
    'gc.log.opts',
    'opts',
  ],
  'only the Bitnami image reads this; name the key with the ssl.keystore settings': [
    'tls.type',
    'certificate.password',
  ],
  'only the Bitnami image reads this; create users with add.scram or `moldau users add`': [
    'client.users',
    'client.passwords',
  ],
  'metrics are at /metrics of http.listener': ['jmx.*'],
  'log.level sets the log level': ['log4j.*', 'tools.log4j.*'],
  'Java classes cannot be loaded': [
    'metric.reporters',
    'kafka.metrics.*',
    'auto.include.jmx.reporter',
    'create.topic.policy.class.name',
    'alter.config.policy.class.name',
    'client.quota.callback.class',
    'principal.builder.class',
    'security.providers',
    'config.providers*',
    'key.serializer',
    'value.serializer',
    'key.deserializer',
    'value.deserializer',
    'interceptor.classes',
    'partitioner.class',
    'confluent.*',
  ],
  'metrics are served unsampled on the HTTP port': [
    'metrics.num.samples',
    'metrics.recording.level',
    'metrics.sample.window.ms',
  ],
  'Node.js provides the TLS implementation': [
    'ssl.provider',
    'ssl.keymanager.algorithm',
    'ssl.trustmanager.algorithm',
    'ssl.secure.random.implementation',
  ],
  'the offset map of the log cleaner has a fixed load factor': ['log.cleaner.io.buffer.load.factor'],
  'there is no Kerberos': ['sasl.kerberos.*'],
  'there are no delegation tokens': ['delegation.token.*'],
  'scopes grant no permissions; sasl.oauthbearer.roles.claim.name=scope turns them into roles': [
    'sasl.oauthbearer.scope.claim.name',
  ],
  'a failed JWKS refresh is retried after a second, and at least once a minute': [
    'sasl.oauthbearer.jwks.endpoint.retry.*',
  ],
  'tokens are never fetched: nodes authenticate with a password or certificate, and clients are given their token': [
    'sasl.login.class',
    'sasl.login.connect.*',
    'sasl.login.read.*',
    'sasl.login.refresh.*',
    'sasl.login.retry.*',
    'sasl.client.callback.handler.class',
    'sasl.oauthbearer.token.endpoint.url',
    'sasl.oauthbearer.client.credentials.*',
    'sasl.oauthbearer.assertion.*',
    'sasl.oauthbearer.jwt.retriever.class',
    'sasl.oauthbearer.header.urlencode',
    'sasl.oauthbearer.scope',
  ],
  'tiered storage needs no plugin and no metadata topic; set remote.log.storage.url': [
    'remote.log.storage.system.enable',
    'remote.log.storage.manager.*',
    'remote.log.metadata.*',
    'rsm.config.*',
    'rlmm.config.*',
  ],
  'uploads and downloads use no threads, and remote.log.cache.bytes limits their memory': [
    'remote.log.manager.*thread.pool.size',
    'remote.log.reader.*',
    'remote.log.index.file.cache.*',
  ],
  'requests to the object store have their own back-off, and end after remote.log.storage.request.timeout.ms': [
    'remote.log.manager.task.retry.*',
    'remote.log.manager.*.quota.window.*',
    'remote.fetch.max.wait.ms',
    'remote.list.offsets.request.timeout.ms',
  ],
  'a new replica always skips the records that are in the object store': ['follower.fetch.last.tiered.offset.enable'],
  'it applies only to a consumer of Apache Kafka; on Moldau the SDK uses the consumer protocol (KIP-848), and the brokers set group.consumer.*':
    ['group.protocol', 'session.timeout.ms', 'heartbeat.interval.ms'],
  'a coordinator appends records immediately': [
    'group.coordinator.append.linger.ms',
    'group.coordinator.cached.buffer.max.bytes',
  ],
  'the classic and consumer protocols are always enabled': ['group.coordinator.rebalance.protocols'],
  'streams groups are not supported': ['group.streams.*'],
  'the group coordinator stores the state of share groups': [
    'share.coordinator.*',
    'group.share.persister.class.name',
    'group.share.initialize.retry.interval.ms',
  ],
  'share groups have one assignor, which follows each change at once': [
    'group.share.assignor*',
    'group.share.*assignment.interval.ms',
  ],
  'the feature share.version enables share groups and their dead letters': ['group.share.enable', 'group.share.dlq.*'],
  'a transaction is aborted as soon as it times out': ['transaction.abort.*'],
  'two-phase commit with an external coordinator is not supported': ['transaction.two.phase.commit.enable'],
  'the metadata log is kept back to its latest snapshots': [
    'metadata.log.segment.*',
    'metadata.max.retention.*',
    'metadata.log.max.snapshot.interval.ms',
  ],
  'the quorum uses its own request timing and fetch sizes': [
    'controller.quorum.append.linger.ms',
    'controller.quorum.request.timeout.ms',
    'controller.quorum.retry.backoff.ms',
    'controller.quorum.fetch.max.bytes',
    'controller.quorum.fetch.snapshot.max.bytes',
  ],
  'followers receive new records immediately, in responses of up to replica.fetch.response.max.bytes': [
    'replica.fetch.max.bytes',
    'replica.fetch.min.bytes',
    'replica.fetch.backoff.ms',
  ],
  'replication rates are measured over one second': ['*replication.quota.window.*'],
  'each codec uses its default level': ['compression.*.level'],
  'segments are not preallocated, and roll without jitter': [
    'log.roll.jitter.*',
    'log.preallocate',
    'segment.jitter.ms',
    'preallocate',
  ],
  'the checkpoint is written whenever it changes': [
    'log.flush.offset.checkpoint.interval.ms',
    'log.flush.start.offset.checkpoint.interval.ms',
  ],
  'a broker expires producers during its retention check': ['producer.id.expiration.check.interval.ms'],
  'a clean shutdown always transfers leaderships': ['controlled.shutdown.enable'],
  'a broker retries its registration indefinitely': ['initial.broker.registration.timeout.ms'],
};

/** `*` matches any text. */
const patterns = Object.entries(namesWithoutEffect).map(([reason, names]) => {
  const pattern = names.map((name) => name.replaceAll('.', '\\.').replaceAll('*', '.*')).join('|');
  return [reason, new RegExp(`^(${pattern})$`, 'i')] as const;
});

/** Returns why a Kafka setting has no effect, or undefined for any other name. */
export function reasonWithoutEffect(name: string): string | undefined {
  return patterns.find(([, pattern]) => pattern.test(name))?.[0];
}
