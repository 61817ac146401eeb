import { readSettingsFile } from '@moldau/core/settings-file';
import { CommandFailure } from './command-failure.ts';

/** Reads a settings file. Throws a CommandFailure if it cannot be read. */
export function readPropertiesFile(path: string): string {
  try {
    return readSettingsFile(path);
  } catch (error) {
    throw new CommandFailure('rejected', (error as Error).message);
  }
}
