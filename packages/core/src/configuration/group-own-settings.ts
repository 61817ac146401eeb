import { nodeSettings } from './node-settings.ts';
import type { Setting } from './setting.ts';
import { shareGroupOnlySettings } from './share-settings.ts';

/** All group settings, by their group-level names. `node` is the node setting that applies without an override. */
export const groupOwnSettings: Readonly<Record<string, Setting & { readonly node?: keyof typeof nodeSettings }>> = {
  ...Object.fromEntries(
    Object.entries<Setting>(nodeSettings).flatMap(([node, setting]) =>
      setting.group === undefined ? [] : [[setting.group, { ...setting, node }]],
    ),
  ),
  ...shareGroupOnlySettings,
};
