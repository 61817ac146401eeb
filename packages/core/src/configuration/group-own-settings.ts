import { nodeSettings } from './node-settings.ts';
import type { Setting } from './setting.ts';

/**
 * The settings that a consumer group can override, by their group-level names. `node` is the node setting that applies
 * without an override.
 */
export const groupOwnSettings: Readonly<Record<string, Setting & { readonly node: keyof typeof nodeSettings }>> =
  Object.fromEntries(
    Object.entries<Setting>(nodeSettings).flatMap(([name, setting]) =>
      setting.group === undefined ? [] : [[setting.group, { ...setting, node: name as keyof typeof nodeSettings }]],
    ),
  );
