import type { Configuration, Logger } from '@moldau/core';
import { type MetadataLoader, nodeSetting } from '@moldau/metadata';
import { outputOf } from './pino-logger.ts';

/** Applies the dynamic value of `log.level`, now and whenever it changes. */
export function followLogLevel(logger: Logger, loader: MetadataLoader, configuration: Configuration): void {
  const output = outputOf(logger);
  if (output === undefined) return;
  let current = configuration['log.level'];
  output.setLevel(current);
  const apply = () => {
    const level = nodeSetting(loader.image.configs, configuration, 'log.level');
    if (level === current) return;
    // The line is written at every level, because it explains why other lines begin or stop to appear.
    logger.audit?.(`the log level is now ${level}`, { before: current });
    output.setLevel(level);
    current = level;
  };
  apply();
  loader.listen(apply);
}
