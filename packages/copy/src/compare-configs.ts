// Finds the configs of a topic on the target with which it would not keep what the source's topic keeps.
import { portableValue } from '@moldau/kafka-client';

type Configs = ReadonlyMap<string, string>;

export interface HarmfulConfig {
  readonly name: string;
  /** The value on the target. */
  readonly value: string;
  readonly needed: string;
}

export const TIMESTAMP_TYPE = 'message.timestamp.type';
const POLICY = 'cleanup.policy';
const RETENTION_LIMITS = ['retention.ms', 'retention.bytes'];
const COMPACTION_DELAYS = ['min.compaction.lag.ms', 'delete.retention.ms'];

/** Compares effective configs. One that either cluster does not report is passed over. */
export function harmfulConfigs(source: Configs, target: Configs): HarmfulConfig[] {
  const isAdded = (policy: string) => has(target, policy) && source.has(POLICY) && !has(source, policy);
  const isLimited = RETENTION_LIMITS.some((name) => Number.isFinite(limitOf(target, name)));
  const harmful = lowerLimits(source, target, 'delete', RETENTION_LIMITS);
  if (isAdded('compact') || (isAdded('delete') && isLimited))
    harmful.push({ name: POLICY, value: target.get(POLICY)!, needed: source.get(POLICY)! });
  if (hasAppendTime(target)) harmful.push({ name: TIMESTAMP_TYPE, value: 'LogAppendTime', needed: 'CreateTime' });
  return harmful;
}

/** With these, the target removes replaced values and tombstones sooner, but still keeps the last value of each key. */
export function shorterCompactionDelays(source: Configs, target: Configs): HarmfulConfig[] {
  return lowerLimits(source, target, 'compact', COMPACTION_DELAYS);
}

export function hasAppendTime(configs: Configs): boolean {
  return configs.get(TIMESTAMP_TYPE) === 'LogAppendTime';
}

/** Describes what `harmfulConfigs` has found, or returns undefined if that is nothing. */
export function harmfulConfigsMessage(topic: string, configs: readonly HarmfulConfig[]): string | undefined {
  if (configs.length === 0) return undefined;
  const list = (field: 'value' | 'needed') => configs.map((config) => `${config.name}=${config[field]}`).join(' and ');
  const effects = configs.map(({ name }) =>
    name === TIMESTAMP_TYPE ? 'replaces the timestamps' : 'removes records that the source keeps',
  );
  // Another policy, unlike a higher limit, can also remove records that the target has from elsewhere.
  const risk = configs.some(({ name }) => name === POLICY) ? ' if that suits the records it already has' : '';
  return `topic '${topic}' on the target has ${list('value')}, so it ${[...new Set(effects)].join(' and ')}; set ${list('needed')} there${risk}, or add --accept-target-configs`;
}

function has(configs: Configs, policy: string): boolean {
  return configs.get(POLICY)?.includes(policy) === true;
}

/** Returns the limits that are lower on the target, if both topics have the policy that applies them. */
function lowerLimits(source: Configs, target: Configs, policy: string, names: readonly string[]): HarmfulConfig[] {
  if (!has(source, policy) || !has(target, policy)) return [];
  return names
    .filter((name) => limitOf(target, name) < limitOf(source, name))
    .map((name) => ({ name, value: target.get(name)!, needed: portableValue(name, source.get(name)!) }));
}

function limitOf(configs: Configs, name: string): number {
  const limit = Number(configs.get(name));
  return limit < 0 || limit > Number.MAX_SAFE_INTEGER ? Number.POSITIVE_INFINITY : limit;
}
