import { HOUR, MINUTE, MiB, SECOND, type Settings } from './setting.ts';

/** The longest delay before a released record of a share group is delivered again. */
export const SHARE_DELAY_MS_MAX = 12 * HOUR;

/**
 * The configs with which a dead-letter topic is created, whatever the cluster's defaults are. Compaction would drop dead
 * letters, and one is not compressed, so it can be as large as the largest decompressed batch.
 */
export const DEAD_LETTER_TOPIC_CONFIGS = {
  'errors.deadletterqueue.group.enable': 'true',
  'cleanup.policy': 'delete',
  'max.message.bytes': String(60 * MiB),
};

/** Share groups (KIP-932). The upper limits on records keep the state of one partition below 1 MiB. */
// biome-ignore format: one line of properties and one line of description per setting
export const shareSettings = {
  'group.share.record.lock.duration.ms': { type: 'int', default: 30 * SECOND, min: 1, max: HOUR, group: 'share.record.lock.duration.ms',
    meaning: 'Time for which a member of a share group holds a record. Unless it acknowledges or renews the record by then, the record is delivered again.' },
  'group.share.min.record.lock.duration.ms': { type: 'int', default: 15 * SECOND, min: 1, max: HOUR,
    meaning: 'Minimum share.record.lock.duration.ms that a group may set. `startCluster` defaults to 100.' },
  'group.share.max.record.lock.duration.ms': { type: 'int', default: MINUTE, min: 1, max: HOUR,
    meaning: 'Maximum share.record.lock.duration.ms that a group may set.' },
  'group.share.delivery.count.limit': { type: 'int', default: 5, min: 2, max: 25, group: 'share.delivery.count.limit',
    meaning: 'Number of failed deliveries after which a record of a share group becomes a dead letter, or is dropped if the group has no dead-letter topic.' },
  'group.share.min.delivery.count.limit': { type: 'int', default: 2, min: 2, max: 25,
    meaning: 'Minimum share.delivery.count.limit that a group may set.' },
  'group.share.max.delivery.count.limit': { type: 'int', default: 10, min: 2, max: 25,
    meaning: 'Maximum share.delivery.count.limit that a group may set.' },
  'group.share.partition.max.record.locks': { type: 'int', default: 2000, min: 1, max: 10_000, group: 'share.partition.max.record.locks',
    meaning: 'Maximum number of records of one partition that the members of a share group hold at once.' },
  'group.share.min.partition.max.record.locks': { type: 'int', default: 100, min: 1, max: 10_000,
    meaning: 'Minimum share.partition.max.record.locks that a group may set. `startCluster` defaults to 1.' },
  'group.share.max.partition.max.record.locks': { type: 'int', default: 4000, min: 1, max: 10_000,
    meaning: 'Maximum share.partition.max.record.locks that a group may set.' },
  'group.share.partition.max.waiting.records': { type: 'int', default: 10_000, min: 1, max: 20_000, moldauOnly: true,
    meaning: 'Number of records of one partition that may wait for another delivery or for their dead letter. At this number, the share group receives no new records from the partition.' },
  'group.share.session.timeout.ms': { type: 'int', default: 45 * SECOND, min: 1, group: 'share.session.timeout.ms',
    meaning: 'Time without a heartbeat after which a member is removed from its share group.' },
  'group.share.min.session.timeout.ms': { type: 'int', default: 45 * SECOND, min: 1,
    meaning: 'Minimum share.session.timeout.ms that a group may set.' },
  'group.share.max.session.timeout.ms': { type: 'int', default: MINUTE, min: 1,
    meaning: 'Maximum share.session.timeout.ms that a group may set.' },
  'group.share.heartbeat.interval.ms': { type: 'int', default: 5 * SECOND, min: 1, group: 'share.heartbeat.interval.ms',
    meaning: 'Interval between the heartbeats of a member of a share group.' },
  'group.share.min.heartbeat.interval.ms': { type: 'int', default: 5 * SECOND, min: 1,
    meaning: 'Minimum share.heartbeat.interval.ms that a group may set.' },
  'group.share.max.heartbeat.interval.ms': { type: 'int', default: 15 * SECOND, min: 1,
    meaning: 'Maximum share.heartbeat.interval.ms that a group may set.' },
  'group.share.max.size': { type: 'int', default: 200, min: 1, max: 1000,
    meaning: 'Maximum number of members in a share group.' },
  'group.share.max.share.sessions': { type: 'int', default: 2000, min: 1,
    meaning: 'Maximum number of share sessions on this broker. A member has one session on each broker that it fetches from.' },
  'errors.deadletterqueue.topic.name.prefix': { type: 'string', default: 'dlq.', scope: 'per-broker',
    meaning: 'Prefix that the name of every dead-letter topic of a share group must have. If it is empty, any name is allowed.' },
  'errors.deadletterqueue.auto.create.topics.enable': { type: 'boolean', default: false, scope: 'per-broker',
    meaning: "Whether the broker creates a share group's dead-letter topic when it is missing." },
} as const satisfies Settings;

/** An ISO 8601 duration in days, hours, minutes and seconds, as Java's `Duration` parses it. */
const ISO_DURATION = /P(?=\d|T\d)(?:(\d+)D)?(?:T(?=\d)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?/;

/** Settings of a share group that have no broker-level default. */
// biome-ignore format: one line of properties and one line of description per setting
export const shareGroupOnlySettings = {
  'share.auto.offset.reset': { type: 'string', default: 'latest',
    form: { pattern: new RegExp(`^(?:latest|earliest|by_duration:${ISO_DURATION.source})$`, 'i'), says: 'must be latest, earliest, or by_duration: with an ISO 8601 duration, such as by_duration:PT1H' },
    meaning: 'Where a share group begins in a partition that it has not read before: `latest`, `earliest`, or a time span back from now, such as `by_duration:PT1H`. Partitions that are created after the group has subscribed are read from their start.' },
  'share.isolation.level': { type: 'enum', default: 'read_uncommitted', allowed: ['read_committed', 'read_uncommitted'],
    meaning: 'With `read_committed`, a share group receives the records of a transaction only after it has committed.' },
  'share.renew.acknowledge.enable': { type: 'boolean', default: true,
    meaning: 'Whether a member of a share group may renew its lock on a record.' },
  'share.assignment.interval.ms': { type: 'int', default: SECOND, min: 0, max: 15 * SECOND,
    meaning: "Changes nothing: a share group's assignment follows each change at once." },
  'share.retry.backoff.ms': { type: 'int', default: 0, min: 0, max: SHARE_DELAY_MS_MAX, moldauOnly: true,
    meaning: 'Delay before a released record of a share group is delivered again, unless the release names its own. It doubles with each delivery.' },
  'share.retry.backoff.max.ms': { type: 'int', default: MINUTE, min: 0, max: SHARE_DELAY_MS_MAX, moldauOnly: true,
    meaning: 'Limit up to which share.retry.backoff.ms doubles.' },
  'share.retry.backoff.jitter': { type: 'double', default: null, min: 0, max: 1, moldauOnly: true,
    meaning: "Fraction by which a share group's retry delay is lengthened or shortened at random. If it is not set, the SDK's `run` uses 0.2, and the broker none." },
  'errors.deadletterqueue.topic.name': { type: 'string', default: '',
    meaning: 'Topic that receives a dead letter for each record that a share group rejects or fails to process. It needs errors.deadletterqueue.group.enable=true. Without it, such records are dropped.' },
  'errors.deadletterqueue.copy.record.enable': { type: 'boolean', default: false,
    meaning: "Whether a share group's dead letters contain the key, value and headers of the record, besides its topic, partition and offset." },
} as const satisfies Settings;
