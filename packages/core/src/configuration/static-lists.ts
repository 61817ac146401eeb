import type { Configuration } from './configuration.ts';
import { nodeSettings } from './node-settings.ts';
import type { Setting } from './setting.ts';

/** The lists that a node's file may set, and to which a client may append at run time. */
export const STATIC_LISTS: readonly string[] = Object.entries<Setting>(nodeSettings)
  .filter(([, { type, scope }]) => type === 'list' && scope !== undefined)
  .map(([name]) => name);

/** Returns those that do not have their default value, as text. Brokers report them to the controller. */
export function staticLists(configuration: Configuration): Map<string, string> {
  return new Map(
    STATIC_LISTS.flatMap((name) => {
      const value = String(configuration[name as keyof Configuration]);
      return value === String(nodeSettings[name as keyof typeof nodeSettings].default) ? [] : [[name, value] as const];
    }),
  );
}
