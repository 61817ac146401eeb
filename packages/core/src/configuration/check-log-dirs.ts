import type { Configuration } from './configuration.ts';
import { doubtAboutDirectory } from './doubtful-value.ts';
import type { GivenSetting } from './given-setting.ts';

/** Whether a file or directory exists. */
export type PathExists = (path: string) => boolean;

/**
 * Returns one error for each suspicious entry of `log.dirs`. The node would work in such a directory, but its data
 * would look lost once the setting is corrected. `byDefault` is the installation's default.
 */
export function checkLogDirs(
  given: GivenSetting | undefined,
  byDefault: GivenSetting | undefined,
  exists: PathExists,
): string[] {
  if (given === undefined) return [];
  const paths = given.text.split(',').map((path) => path.trim());
  // An empty path would resolve to the working directory.
  if (paths.length > 1 && paths.includes(''))
    return [`${given.origin}=${given.text.trim()}: an entry is empty; remove the extra comma`];
  const problems = paths.filter((path) => !exists(path)).map((path) => newDirectoryProblem(path, given, exists));
  const reasons = [...problems, dataInDefaultDirectory(given, byDefault, exists)].filter(
    (reason) => reason !== undefined,
  );
  return reasons.map((reason) => `${given.origin}=${reason}`);
}

/** Rejects a key file inside a log directory, because every copy of the data would then reveal the credentials. */
export function secretInLogDirs(configuration: Configuration, given: ReadonlyMap<string, GivenSetting>): string[] {
  const file = configuration['mirror.secret.file'];
  const directory = file === null ? undefined : logDirContaining(configuration, file);
  if (directory === undefined) return [];
  return [
    `${given.get('mirror.secret.file')?.origin}=${file}: the file is inside the log directory ${directory}, so a copy of the data would include its keys; move it`,
  ];
}

export function logDirContaining(configuration: Configuration, inner: string): string | undefined {
  const plain = (path: string) => `${path}/`.replace(/^(?:\.\/)+/, '').replace(/\/(?:\.?\/)+/g, '/');
  return configuration['log.dirs'].find((path) => plain(inner).startsWith(plain(path)));
}

function newDirectoryProblem(path: string, { lostBackslash }: GivenSetting, exists: PathExists): string | undefined {
  const misread = Buffer.from(path, 'latin1').toString(); // An earlier version decoded the file as Latin-1.
  if (exists(misread)) return `${path}: its data is in ${misread}; rename that directory`;
  const doubt = doubtAboutDirectory(path, lostBackslash);
  const inOneLine = path.replace(/\p{Cc}/gu, (control) => JSON.stringify(control).slice(1, -1));
  return doubt === undefined ? undefined : `${inOneLine}: ${doubt}`;
}

/**
 * Detects data that was left in the default directory. Earlier container images wrote there regardless of the
 * properties file and `KAFKA_LOG_DIRS`.
 */
function dataInDefaultDirectory(
  { text, origin }: GivenSetting,
  byDefault: GivenSetting | undefined,
  exists: PathExists,
): string | undefined {
  if (byDefault === undefined || /^(--set|MOLDAU_)/.test(origin)) return undefined;
  const hasState = (paths: string) => paths.split(',').some((path) => exists(`${path.trim()}/state.mdb`));
  const [here, there] = [text, byDefault.text].map(hasState);
  return there && !here
    ? `${text}: the data of this node is in ${byDefault.text}; move it, or name that directory`
    : undefined;
}
