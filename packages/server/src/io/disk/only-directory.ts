import { resolve } from 'node:path';
import { type Configuration, StartRefused } from '@moldau/core';

/** Returns the absolute path of the node's log directory. Throws unless `log.dirs` names exactly one. */
export function onlyDirectory(configuration: Configuration): string {
  const [directory, ...more] = configuration['log.dirs'];
  if (directory === undefined)
    throw new StartRefused('log.dirs is empty', 'name a directory for the data of this node');
  if (more.length > 0)
    throw new StartRefused('log.dirs names several directories', 'a node supports only one log directory');
  return resolve(directory);
}
