import { MECHANISMS } from './listener-settings.ts';
import { reasonWithoutEffect } from './reason-without-effect.ts';
import { GiB, MiB, SECOND, type Setting, type Settings } from './setting.ts';

type Row = readonly [type: Setting['type'], defaultValue: Setting['default'], min?: number];

// biome-ignore format: a row for each
const rows: Readonly<Record<string, Row>> = {
  'num.io.threads': ['int', 8],
  'num.network.threads': ['int', 3],
  'num.replica.fetchers': ['int', 1],
  'background.threads': ['int', 10],
  'log.cleaner.io.buffer.load.factor': ['double', 0.9, 0],
  'group.share.assignment.interval.ms': ['int', SECOND, 0],
  'group.streams.assignment.interval.ms': ['int', SECOND, 0],
  'group.coordinator.cached.buffer.max.bytes': ['int', MiB + 12],
  'remote.fetch.max.wait.ms': ['int', SECOND / 2],
  'remote.list.offsets.request.timeout.ms': ['long', 30 * SECOND],
  'remote.log.index.file.cache.total.size.bytes': ['long', GiB],
  'remote.log.manager.copier.thread.pool.size': ['int', 10],
  'remote.log.manager.expiration.thread.pool.size': ['int', 10],
  'remote.log.manager.follower.thread.pool.size': ['int', 2],
  'remote.log.reader.threads': ['int', 10],
  'group.consumer.assignor.offload.enable': ['boolean', true],
  'group.share.assignor.offload.enable': ['boolean', true],
  'group.streams.assignor.offload.enable': ['boolean', true],
  'share.coordinator.cached.buffer.max.bytes': ['int', MiB + 12],
  'metric.reporters': ['list', []],
  'sasl.kerberos.kinit.cmd': ['string', '/usr/bin/kinit'],
  'sasl.kerberos.min.time.before.relogin': ['long', 60 * SECOND, 0],
  'sasl.kerberos.principal.to.local.rules': ['list', ['DEFAULT']],
  'sasl.kerberos.service.name': ['string', null],
  'sasl.kerberos.ticket.renew.jitter': ['double', 0.05, 0],
  'sasl.kerberos.ticket.renew.window.factor': ['double', 0.8, 0],
  'sasl.login.refresh.buffer.seconds': ['int', 300, 0],
  'sasl.login.refresh.min.period.seconds': ['int', 60, 0],
  'sasl.login.refresh.window.factor': ['double', 0.8, 0],
  'sasl.login.refresh.window.jitter': ['double', 0.05, 0],
};

const brokerOnly = /^sasl\./;
const perListener = /^(?:sasl\.|num\.network\.threads$)/;

/**
 * Dynamic settings of Kafka that are rejected instead of ignored, because an operator who sets one relies on a
 * protection that this node cannot provide.
 */
const unsafeToIgnore: ReadonlySet<string> = new Set([
  'config.providers',
  'principal.builder.class',
  'ssl.keymanager.algorithm',
  'ssl.provider',
  'ssl.secure.random.implementation',
  'ssl.trustmanager.algorithm',
]);

/**
 * Kafka's dynamic broker settings that have no effect here. Consoles and scripts may set them as they would on Kafka,
 * but a node never reads them, not even from its file.
 */
export const idleSettings: Settings = Object.fromEntries(
  Object.entries(rows).map(([name, [type, defaultValue, min = 1]]) => {
    const setting: Setting = {
      type,
      default: defaultValue,
      scope: 'per-broker',
      ...(typeof defaultValue === 'number' && { min }),
      ...(brokerOnly.test(name) && { brokerOnly: true }),
      // Computed on first use, because the first lookup compiles many regular expressions.
      get meaning() {
        return `Changes nothing: ${reasonWithoutEffect(name)}.`;
      },
    };
    return [name, setting];
  }),
);

/** The definition of X in `listener.name.NAME.X` or `listener.name.NAME.MECHANISM.X`, if X has no effect. */
export function idleListenerRow(key: string): Setting | undefined {
  const name = withoutListener(key);
  return name !== key && perListener.test(name) ? idleSettings[name] : undefined;
}

/** Why a dynamic broker setting of Kafka is rejected instead of ignored, or undefined for any other name. */
export function reasonUnsafeToIgnore(key: string): string | undefined {
  const name = withoutListener(key);
  if (!unsafeToIgnore.has(name)) return undefined;
  return `${key} is not supported (${reasonWithoutEffect(name)}), and ignoring it would weaken security`;
}

const listenerPrefix = new RegExp(`^listener\\.name\\.[a-z0-9_-]+\\.(?:(?:${MECHANISMS.join('|')})\\.)?`);

function withoutListener(key: string): string {
  return key.replace(listenerPrefix, '');
}
