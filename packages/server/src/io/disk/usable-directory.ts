import { accessSync, constants, mkdirSync, readdirSync } from 'node:fs';
import { StartRefused } from '@moldau/core';

/** Apache Kafka writes it into each of its directories, and Moldau never does. */
const KAFKA_FILE = 'meta.properties';
const ANOTHER = 'name another directory (log.dirs)';

/**
 * Makes the directory of a node where there is none, and answers what it holds. Throws a StartRefused where this process may not
 * write the directory or those of its files that begin with `ours`, and where it holds the data of Apache Kafka.
 */
export function usableDirectory(directory: string, ours: string): string[] {
  try {
    mkdirSync(directory, { recursive: true });
    const names = readdirSync(directory);
    const files = names.filter((name) => name.startsWith(ours)).map((name) => `${directory}/${name}`);
    for (const path of [directory, ...files]) accessSync(path, constants.R_OK | constants.W_OK);
    // Its replicas are none of ours, and would be set aside.
    if (files.length === 0 && names.includes(KAFKA_FILE) && names.some((name) => /-\d+$/.test(name)))
      throw new StartRefused(`${directory} holds the data of Apache Kafka, which Moldau leaves alone`, ANOTHER);
    return names;
  } catch (error) {
    throw explained(error as NodeJS.ErrnoException, directory);
  }
}

/** Errors with another cause than the directory itself stay what they are. */
function explained(error: NodeJS.ErrnoException, directory: string): Error {
  const { code, path = directory } = error;
  if (code === 'EROFS')
    return new StartRefused(
      `${path} is on a file system that is read-only`,
      `mount it for writing, or ${ANOTHER}`,
      error,
    );
  if (code === 'EEXIST' || code === 'ENOTDIR') return new StartRefused(`${path} is no directory`, ANOTHER, error);
  if (code !== 'EACCES' && code !== 'EPERM') return error;
  const user = process.getuid?.();
  return new StartRefused(
    `user ${user} may not ${error.syscall === 'mkdir' ? 'make' : 'write'} ${path} (${code})`,
    `make ${directory} a directory of this user (chown -R ${user} ${directory}), or ${ANOTHER}`,
    error,
  );
}
