// Test support: a node with the home directory `/data` and two more log directories.
import { StoppedParts, type Uuid } from '@moldau/core';
import { type AttachOptions, attachDirectories } from '../directory/attach-directories.ts';
import type { DirectorySetOptions } from '../directory/directory-set.ts';
import type { FakeMachine } from './fake-machine.ts';

export const OTHER_PATHS = ['/b', '/c'];

let lastId = 0;

/** Attaches the other directories, and returns the option `directories` of a `LogManager`. */
export async function severalDirectories(
  machine: FakeMachine,
  options: Partial<AttachOptions & DirectorySetOptions> = {},
): Promise<DirectorySetOptions> {
  const { files, state } = machine.ports();
  const random = { uuid: () => `directory-${++lastId}` as Uuid };
  const node = { nodeId: 1, clusterId: 'one', beforeFirstWrite: () => Promise.resolve() };
  return {
    attached: await machine.run(attachDirectories({ paths: OTHER_PATHS, files, state, random, ...node, ...options })),
    stoppedParts: new StoppedParts(machine.ports()),
    isHomeForReplicas: true,
    isEnabled: () => true,
    isCordoned: () => false,
    diskMaxPercent: () => 80,
    bytesPerSecondMax: () => Number.MAX_SAFE_INTEGER,
    ...options,
  };
}
