// Runs one node as a process: `main.ts [FILE.properties] [--set name=value]...`. Settings may also come from the
// environment.
import { existsSync } from 'node:fs';
import {
  blameCommandLine,
  type Configuration,
  type Logger,
  type Resolved,
  resolveConfiguration,
  StartRefused,
  TemporaryStartFailure,
} from '@moldau/core';
import { configurationSources, parseArguments, pinoLogger, reclaimMemory, Server } from './io/index.ts';
import { stopAndExit } from './io/process/stop-and-exit.ts';

/** A retry cannot succeed, so a supervisor should not restart the node. */
const EXIT_CONFIGURATION = 2;
const EXIT_USAGE = 64;

await main();

async function main(): Promise<void> {
  const resolved = readConfiguration();
  if (resolved === undefined) return;
  const logger = await pinoLogger({
    level: resolved.configuration['log.level'],
    pretty: process.stdout.isTTY === true,
  });
  let server: Server | undefined;
  stopOnSignal(() => server, resolved.configuration, logger);
  for (const note of resolved.notes) logger.warn(note);
  server = await start(resolved.configuration, logger);
  reclaimMemory(resolved.configuration);
}

/** If the settings are invalid, prints the errors, sets the exit code and returns undefined. */
function readConfiguration(): Resolved<Configuration> | undefined {
  let exitCode = EXIT_USAGE;
  try {
    const args = parseArguments(process.argv.slice(2));
    exitCode = EXIT_CONFIGURATION;
    const resolved = resolveConfiguration({ ...configurationSources(args, process.env), isThere: existsSync });
    if (resolved.errors.length === 0) return resolved;
    fail(resolved.errors.join('\n'), blameCommandLine(resolved.errors) ? EXIT_USAGE : EXIT_CONFIGURATION);
  } catch (error) {
    fail((error as Error).message, exitCode);
  }
  return undefined;
}

async function start(configuration: Configuration, logger: Logger): Promise<Server | undefined> {
  try {
    return await Server.start({ configuration, logger, cutFile: process.env.MOLDAU_CUTS });
  } catch (error) {
    if (error instanceof StartRefused)
      fail(error.message, error instanceof TemporaryStartFailure ? 1 : EXIT_CONFIGURATION);
    else if (isSystemError(error))
      fail(`${error.message}; user ${process.getuid?.()} must be able to read and write all files of the node`, 1);
    else throw error;
    return undefined;
  }
}

function isSystemError(error: unknown): error is Error {
  return error instanceof Error && 'syscall' in error;
}

function fail(message: string, code: number): void {
  process.stderr.write(`${message}\n`);
  process.exitCode = code;
}

/** Installed before the node starts, because PID 1 of a container ignores signals for which it has no handler. */
function stopOnSignal(server: () => Server | undefined, configuration: Configuration, logger: Logger): void {
  let stopping = false;
  const stop = async (signal: string) => {
    const onlyReloads = server()?.hasCertificates || !configuration['shutdown.on.sighup'];
    if (signal === 'SIGHUP' && onlyReloads) return server()?.reloadCertificates();
    if (stopping) return server()?.node.maintenance.endWait();
    stopping = true;
    logger.info('stopping', { signal });
    if (signal === 'SIGTERM') await server()?.node.maintenance.waitUntilSafeToStop();
    await stopAndExit(server(), logger);
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, stop);
}
