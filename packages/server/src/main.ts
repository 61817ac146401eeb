// One node as a process: `main.ts [FILE.properties] [--set name=value]...`, with settings from the environment too.
import { existsSync } from 'node:fs';
import {
  blameCommandLine,
  type Configuration,
  InvalidSecuritySetting,
  type Logger,
  type Resolved,
  resolveConfiguration,
  StartRefused,
} from '@moldau/core';
import { configurationSources, parseWords, pinoLogger, Server } from './io/index.ts';

const EXIT_REFUSED = 2;
const EXIT_USAGE = 64;
/** Leaderships are moved within seconds; whoever asked for the end should not wait longer. */
const STOP_TIMEOUT_MS = 14_000;

await main();

async function main(): Promise<void> {
  const resolved = readConfiguration();
  if (resolved === undefined) return;
  const logger = await pinoLogger({
    level: process.env.MOLDAU_LOG_LEVEL ?? levelOfKafka(process.env.KAFKA_LOG4J_ROOT_LOGLEVEL) ?? 'info',
    pretty: process.stdout.isTTY === true,
  });
  let server: Server | undefined;
  stopOnSignal(() => server, logger);
  for (const note of resolved.notes) logger.warn(note);
  server = await start(resolved.configuration, logger);
}

/** Its image takes the words of Log4j, most of which are ours. */
function levelOfKafka(word = ''): string | undefined {
  return /^(?:trace|debug|info|warn|error|fatal)$/i.test(word) ? word.toLowerCase() : undefined;
}

/** Refuses the start and returns undefined where something is wrong with the settings. */
function readConfiguration(): Resolved<Configuration> | undefined {
  let exitCode = EXIT_USAGE;
  try {
    const words = parseWords(process.argv.slice(2));
    exitCode = EXIT_REFUSED;
    const resolved = resolveConfiguration({ ...configurationSources(words, process.env), isThere: existsSync });
    if (resolved.errors.length === 0) return resolved;
    refuse(resolved.errors.join('\n'), blameCommandLine(resolved.errors) ? EXIT_USAGE : EXIT_REFUSED);
  } catch (error) {
    refuse((error as Error).message, exitCode);
  }
  return undefined;
}

async function start(configuration: Configuration, logger: Logger): Promise<Server | undefined> {
  try {
    return await Server.start({ configuration, logger, cutFile: process.env.MOLDAU_CUTS });
  } catch (error) {
    if (error instanceof StartRefused)
      refuse(error.message, error instanceof InvalidSecuritySetting ? EXIT_REFUSED : 1);
    else if (isSystemError(error))
      refuse(`${error.message}; user ${process.getuid?.()} must be able to read and write all files of the node`, 1);
    else throw error;
    return undefined;
  }
}

function isSystemError(error: unknown): error is Error {
  return error instanceof Error && 'syscall' in error;
}

function refuse(message: string, code: number): void {
  process.stderr.write(`${message}\n`);
  process.exitCode = code;
}

/** From the first moment: the first process of a container does not hear signals that it has no listener for. */
function stopOnSignal(server: () => Server | undefined, logger: Logger): void {
  let stopping = false;
  const stop = async (signal: string) => {
    if (stopping) return;
    if (signal === 'SIGHUP' && server()?.hasCertificates) return server()?.reloadCertificates();
    stopping = true;
    logger.info('stopping', { signal });
    setTimeout(() => process.exit(1), STOP_TIMEOUT_MS).unref();
    await server()?.stop(); // a start may end anywhere, as by a crash
    process.exit(0);
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, stop);
}
