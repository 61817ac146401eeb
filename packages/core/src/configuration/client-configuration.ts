import { MoldauError } from '../errors.ts';
import { Secret } from '../secret.ts';
import { unknownOption } from './check-options.ts';
import { clientSettings } from './client-settings.ts';
import type { ClientOptions } from './generated/client-options.ts';
import { parseValue } from './parse-setting.ts';
import type { Setting, SettingValue, ValueOf } from './setting.ts';

type ClientSettings = typeof clientSettings;

/** Values of all client settings: `configuration['linger.ms']`. Frozen. */
export type ClientConfiguration = { readonly [Name in keyof ClientSettings]: ValueOf<ClientSettings[Name]> };

const nameByOption = new Map(
  (Object.keys(clientSettings) as (keyof ClientSettings)[]).map((name) => [optionName(name), name]),
);

/** Returns the SDK's name for a setting: `linger.ms` is `lingerMs`. */
export function optionName(setting: string): string {
  return setting.replace(/\.(.)/g, (_, letter: string) => letter.toUpperCase());
}

export function defaultClientConfiguration(overrides: Partial<ClientConfiguration> = {}): ClientConfiguration {
  const values = Object.entries<Setting>(clientSettings).map(([name, setting]) => [name, setting.default]);
  return Object.freeze({ ...Object.fromEntries(values), ...overrides });
}

/**
 * Applies the caller's options to the defaults. Throws INVALID_CONFIG for an unknown option or an invalid value.
 * `others` are options that are not settings, and are used for suggestions.
 */
export function clientConfiguration(options: ClientOptions = {}, others: readonly string[] = []): ClientConfiguration {
  const values: Record<string, SettingValue> = {};
  for (const [option, value] of Object.entries(options)) {
    if (value === undefined) continue;
    const name = nameByOption.get(option);
    if (name === undefined) throw unknownOption(option, [...others, ...nameByOption.keys()]);
    const text = value instanceof Secret ? value.reveal() : String(value);
    const parsed = value === null ? { value } : parseValue(option, clientSettings[name], text);
    if ('error' in parsed) throw new MoldauError('INVALID_CONFIG', parsed.error);
    // A password may begin or end with a space.
    values[name] = name === 'password' && value ? new Secret(text) : parsed.value;
  }
  return defaultClientConfiguration(values);
}
