import { formatSetting, idleListenerRow, idleSettings, nodeSettings } from '@moldau/core';
import { CORDONED_LOG_DIRS } from '@moldau/metadata';
import type { ExaminedBroker } from './security-findings.ts';

/** Kafka features that UpdateFeatures accepts for compatibility, each with the kind of group that Moldau lacks. */
const unservedFeatures = { 'streams.version': 'streams groups' };

/** Changes that the cluster accepted for compatibility with Kafka and that have no effect, one line for each. */
export function noEffectFindings(
  brokers: readonly Pick<ExaminedBroker, 'id' | 'settings'>[],
  features: Readonly<Record<string, number>>,
): string[] {
  const ofFeatures = Object.entries(unservedFeatures)
    .filter(([name]) => (features[name] ?? 0) > 0)
    .map(
      ([name, groups]) =>
        `${name}=${features[name]} is finalized but has no effect: brokers do not serve the APIs of ${groups}`,
    );
  const idleCordon = cordonWithoutEffect(features);
  const changed = brokers.flatMap(({ id, settings }) =>
    [...settings].flatMap(([name, value]) => {
      if (name === CORDONED_LOG_DIRS && value !== '' && idleCordon !== undefined)
        return { id, name, meaning: `Changes nothing: ${idleCordon}.` };
      const row = Object.hasOwn(nodeSettings, name) ? undefined : (idleSettings[name] ?? idleListenerRow(name));
      return row === undefined || value === (formatSetting(row, row.default) ?? '')
        ? []
        : { id, name, meaning: row.meaning };
    }),
  );
  const ofSettings = Array.from(
    Map.groupBy(changed, ({ name }) => name),
    ([name, all]) => `${name} is set on broker ${all.map(({ id }) => id).join(', ')}. ${all[0]!.meaning}`,
  );
  return [...ofFeatures, ...ofSettings];
}

/** Why `cordoned.log.dirs` has no effect in a cluster with these finalized features, or undefined if it has one. */
export function cordonWithoutEffect(features: Readonly<Record<string, number>>): string | undefined {
  if ((features['operations.version'] ?? 0) > 0) return undefined;
  return 'a cordon needs the feature operations.version, which this cluster has not raised';
}
