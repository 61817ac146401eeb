import type { Configuration } from './configuration.ts';
import type { GivenSetting } from './given-setting.ts';

const SWITCH = 'unstable.feature.versions.enable';

/** The settings of a node's file that only a node with unstable features uses. */
const unstableNames =
  /^(?:balancer\..+|cordoned\.log\.dirs|controller\.quorum\.(?:size|founding|bootstrap\.servers|auto\.join\.enable))$/;

/** Returns a warning for each given setting that has no effect because unstable features are off. */
export function unstableSettingNotes(configuration: Configuration, given: ReadonlyMap<string, GivenSetting>): string[] {
  if (configuration[SWITCH]) return [];
  return [...given]
    .filter(([name]) => unstableNames.test(name) && Object.hasOwn(configuration, name))
    .map(([, { origin }]) => `${origin}: no effect without ${SWITCH}=true`);
}
