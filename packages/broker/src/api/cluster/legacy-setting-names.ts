import type { Setting } from '@moldau/core';
import { nodeSettingOrigins, type Origin, Source } from '@moldau/metadata';

const HOUR_MS = 3_600_000;

interface LegacyName {
  readonly name: string;
  readonly of: string;
  readonly type: Setting['type'];
  /** Converts a value of the setting named in `of`. Returns undefined if the older setting cannot express it. */
  readonly convert: (value: string) => string | undefined;
}

const legacyNames: readonly LegacyName[] = [
  { name: 'broker.id', of: 'node.id', type: 'int', convert: (id) => id },
  { name: 'log.dir', of: 'log.dirs', type: 'list', convert: (dirs) => dirs.split(',')[0] },
  { name: 'log.retention.hours', of: 'log.retention.ms', type: 'int', convert: inHours },
  { name: 'log.roll.hours', of: 'log.roll.ms', type: 'int', convert: inHours },
];

/**
 * Describes Kafka's older broker settings, such as `log.retention.hours`, which tools still read. Their values are
 * derived from the static or default values of the newer settings, never from dynamic ones.
 */
export function legacySettingNames(
  node: Parameters<typeof nodeSettingOrigins>[0],
): { name: string; setting: Setting; origins: Origin[] }[] {
  return legacyNames.map(({ name, of, type, convert }) => {
    const origins = nodeSettingOrigins(node, of).flatMap(({ value, source }) => {
      const isStatic = source === Source.STATIC || source === Source.DEFAULT;
      const converted = isStatic && value !== null ? convert(value) : undefined;
      return converted === undefined ? [] : [{ name, value: converted, source }];
    });
    return {
      name,
      setting: { type, default: null, meaning: `An older name of ${of}, which takes precedence.` },
      origins,
    };
  });
}

function inHours(ms: string): string | undefined {
  if (Number(ms) < 0) return ms;
  return Number(ms) % HOUR_MS === 0 ? String(Number(ms) / HOUR_MS) : undefined;
}
