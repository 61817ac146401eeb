import type { Secret } from '../secret.ts';

/** What is known about one setting, as data. Parsing, defaults, types, documentation and DescribeConfigs all read it. */
export interface Setting {
  /** Kafka's type of the value. A `long` is a JavaScript number: `UNBOUNDED` stands for Long.MAX_VALUE. */
  readonly type: 'int' | 'long' | 'double' | 'boolean' | 'string' | 'list' | 'enum';
  /** `null` where Kafka has none: unset, or computed from other settings as `meaning` says. */
  readonly default: number | boolean | string | readonly string[] | null;
  readonly min?: number;
  readonly max?: number;
  /** The values of an enum, or those a list is made of. */
  readonly allowed?: readonly string[];
  /** Other spellings of allowed values. */
  readonly spellings?: Readonly<Record<string, string>>;
  /** What a string, or each word of a list, looks like, and what a user is told otherwise. */
  readonly form?: { readonly pattern: RegExp; readonly says: string };
  /** Only where the name does not end in it. */
  readonly unit?: 'bytes';
  /** How it may change: at a restart only (when missing), while running for one broker or all, or for all only. */
  readonly scope?: 'per-broker' | 'cluster-wide';
  /** While running it changes for one broker only, not for all. */
  readonly brokerOnly?: true;
  /** Name under which a topic overrides it. */
  readonly topic?: string;
  /** Name under which a consumer group overrides it, within the bounds that the node's `min.` and `max.` settings are. */
  readonly group?: string;
  /** A listener may have its own as `listener.name.NAME.X`; with `mechanism` also as `listener.name.NAME.MECHANISM.X`. */
  readonly per?: 'listener' | 'mechanism';
  /** That of a listener changes while the node runs. */
  readonly reloads?: true;
  /** Never printed or logged: the value of such a string is a Secret. */
  readonly sensitive?: true;
  readonly meaning: string;
}

export type Settings = Readonly<Record<string, Setting>>;
export type SettingValue = Setting['default'] | Secret;

/** Java's Long.MAX_VALUE, Kafka's way to say "no limit"; sums and comparisons with it stay right. */
export const UNBOUNDED = Number.MAX_SAFE_INTEGER;
export const INT_MAX = 2 ** 31 - 1;

export const KiB = 1024;
export const MiB = 1024 * KiB;
export const GiB = 1024 * MiB;

export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

type Member<Declared extends Setting> = Declared extends { readonly allowed: readonly (infer Allowed)[] }
  ? Allowed
  : string;

type Plain<Declared extends Setting> = {
  int: number;
  long: number;
  double: number;
  boolean: boolean;
  string: Declared extends { readonly sensitive: true } ? Secret : string;
  list: readonly Member<Declared>[];
  enum: Member<Declared>;
}[Declared['type']];

/** Type of a setting's value, computed from its row: `null` only where that is the default. */
export type ValueOf<Declared extends Setting> =
  | Plain<Declared>
  | (Declared extends { readonly default: null } ? null : never);
