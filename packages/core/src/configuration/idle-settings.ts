import { reasonWithoutEffect } from './reason-without-effect.ts';
import { GiB, INT_MAX, MiB, SECOND, type Setting, type Settings, UNBOUNDED } from './setting.ts';

type Row = readonly [type: Setting['type'], usual: number, least?: number];

// biome-ignore format: a row for each
const rows: Readonly<Record<string, Row>> = {
  'num.io.threads': ['int', 8],
  'num.network.threads': ['int', 3],
  'num.replica.fetchers': ['int', 1],
  'background.threads': ['int', 10],
  'max.connection.creation.rate': ['int', INT_MAX, 0],
  'log.cleaner.io.buffer.load.factor': ['double', 0.9, 0],
  'group.share.assignment.interval.ms': ['int', SECOND, 0],
  'group.streams.assignment.interval.ms': ['int', SECOND, 0],
  'group.coordinator.cached.buffer.max.bytes': ['int', MiB + 12],
  'remote.fetch.max.wait.ms': ['int', SECOND / 2],
  'remote.list.offsets.request.timeout.ms': ['long', 30 * SECOND],
  'remote.log.index.file.cache.total.size.bytes': ['long', GiB],
  'remote.log.manager.copier.thread.pool.size': ['int', 10],
  'remote.log.manager.copy.max.bytes.per.second': ['long', UNBOUNDED],
  'remote.log.manager.expiration.thread.pool.size': ['int', 10],
  'remote.log.manager.fetch.max.bytes.per.second': ['long', UNBOUNDED],
  'remote.log.manager.follower.thread.pool.size': ['int', 2],
  'remote.log.reader.threads': ['int', 10],
};

/**
 * Settings that Kafka changes at run time and that change nothing here. Consoles and scripts may set them as on Kafka; no
 * node reads them, from its file neither.
 */
export const idleSettings: Settings = Object.fromEntries(
  Object.entries(rows).map(([name, [type, usual, min = 1]]) => {
    const setting: Setting = {
      ...{ type, default: usual, min, scope: 'per-broker' },
      // Looked up when it is read: the first look compiles many patterns.
      get meaning() {
        return `Changes nothing: ${reasonWithoutEffect(name)}.`;
      },
    };
    return [name, setting];
  }),
);
