/** Kafka settings that are accepted but have no effect, keyed by the reason that is shown to the user. */
export const namesWithoutEffect: Readonly<Record<string, readonly string[]>> = {
  'there is no ZooKeeper, the nodes keep the metadata themselves': ['zookeeper.*'],
  '`moldau topics create` makes topics': ['create.topics'],
  'one event loop does this work; for more cores run more brokers': [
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
  'nodes talk to each other on their peer listener': ['control.plane.listener.name', 'controller.socket.timeout.ms'],
  'node ids are given, not generated; set node.id': ['broker.id.generation.enable', 'reserved.broker.max.id'],
  'versions are agreed through metadata.version': ['inter.broker.protocol.version'],
  'only the current record format is written and read': [
    'log.message.format.version',
    'log.message.downconversion.enable',
  ],
  'commits always wait for all in-sync replicas': ['offsets.commit.required.acks'],
  'leaderships are evened out as soon as a preferred leader is in sync': ['leader.imbalance.per.broker.percentage'],
  'a broker goes on handing over until it is done or told to stop': [
    'controlled.shutdown.max.retries',
    'controlled.shutdown.retry.backoff.ms',
  ],
  'waiting requests are removed when they are answered': [
    'fetch.purgatory.purge.interval.requests',
    'producer.purgatory.purge.interval.requests',
    'delete.records.purgatory.purge.interval.requests',
  ],
  'a client is read no further while requests of it wait': ['queued.max.requests', 'queued.max.request.bytes'],
  'a quota belongs to a user or a client id, not to a file': ['quota.producer.default', 'quota.consumer.default'],
  'it protected passwords kept in ZooKeeper': ['password.encoder.*'],
  'there is no Java virtual machine; the limit of the container is what memory a node has': [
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
  'MOLDAU_LOG_LEVEL says how much is logged': ['log4j.*', 'tools.log4j.*'],
  'classes of the Java virtual machine cannot be loaded': [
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
  'metrics are served on the http port as they are': [
    'metrics.num.samples',
    'metrics.recording.level',
    'metrics.sample.window.ms',
  ],
  'TLS is that of Node.js': [
    'ssl.provider',
    'ssl.keymanager.algorithm',
    'ssl.trustmanager.algorithm',
    'ssl.secure.random.implementation',
  ],
  'the table of keys is filled as far as it works well': ['log.cleaner.io.buffer.load.factor'],
  'there is no Kerberos': ['sasl.kerberos.*'],
  'there are no delegation tokens': ['delegation.token.*'],
  'scopes give no rights; sasl.oauthbearer.roles.claim.name=scope makes roles of them': [
    'sasl.oauthbearer.scope.claim.name',
  ],
  'a failed read of the keys is retried after a second, and at least once a minute': [
    'sasl.oauthbearer.jwks.endpoint.retry.*',
  ],
  'tokens are not fetched: nodes log in by password or certificate, clients are given their token': [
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
  'tiered storage is not there yet': [
    'remote.*',
    'log.remote.*',
    'log.local.retention.*',
    'local.retention.*',
    'follower.fetch.last.tiered.offset.enable',
  ],
  'brokers set it for all members of a group, by group.consumer.*': ['session.timeout.ms', 'heartbeat.interval.ms'],
  'the SDK always uses the consumer protocol (KIP-848)': ['group.protocol'],
  'a coordinator writes at once': ['group.coordinator.append.linger.ms', 'group.coordinator.cached.buffer.max.bytes'],
  'classic groups and consumer groups are always there': ['group.coordinator.rebalance.protocols'],
  'share groups and streams groups are not there yet': [
    'group.share.*',
    'group.streams.*',
    'share.coordinator.*',
    'errors.deadletterqueue.*',
  ],
  'replicas are not moved between log directories, and a directory cannot be closed to new replicas': [
    'cordoned.log.dirs',
    'replica.alter.log.dirs.io.max.bytes.per.second',
  ],
  'a transaction is aborted at its timeout': ['transaction.abort.*'],
  'no coordinator outside the cluster can finish a transaction': ['transaction.two.phase.commit.enable'],
  'the metadata log lies in the first of log.dirs, and goes back to its newest snapshots': [
    'metadata.log.dir',
    'metadata.log.segment.*',
    'metadata.max.retention.*',
    'metadata.log.max.snapshot.interval.ms',
  ],
  'the quorum asks as soon as it can, in pieces of its own size': [
    'controller.quorum.append.linger.ms',
    'controller.quorum.request.timeout.ms',
    'controller.quorum.retry.backoff.ms',
    'controller.quorum.fetch.max.bytes',
    'controller.quorum.fetch.snapshot.max.bytes',
  ],
  'the voters are those of controller.quorum.voters': [
    'controller.quorum.bootstrap.servers',
    'controller.quorum.auto.join.enable',
  ],
  'followers get what is new at once, in pieces of up to replica.fetch.response.max.bytes': [
    'replica.fetch.max.bytes',
    'replica.fetch.min.bytes',
    'replica.fetch.backoff.ms',
  ],
  'rates are measured over a second': ['*replication.quota.window.*'],
  'each codec works at its usual level': ['compression.*.level'],
  'files grow as they are written, and roll when they are due': [
    'log.roll.jitter.*',
    'log.preallocate',
    'segment.jitter.ms',
    'preallocate',
  ],
  'it is noted whenever there is something to note': [
    'log.flush.offset.checkpoint.interval.ms',
    'log.flush.start.offset.checkpoint.interval.ms',
  ],
  'a broker expires producers during its retention check': ['producer.id.expiration.check.interval.ms'],
  'a stop in order always hands leaderships over': ['controlled.shutdown.enable'],
  'a broker tries to register for as long as it takes': ['initial.broker.registration.timeout.ms'],
  'a node whose directory failed stops at once': ['log.dir.failure.timeout.ms'],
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
