import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { runProgram } from './run-program.ts';

/** CI installs at the lowest priority while the tests use every core. */
const INSTALL_TIMEOUT_MS = 900_000;

const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'moldau', 'conformance');

/** Those somebody has asked for in this run. */
const folders = new Map<string, Promise<string>>();

/** One at a time: the package manager lets nobody else in. */
let debian: Promise<unknown> = Promise.resolve();

/** Installs Debian packages (a name, or several with spaces between), as root, unless the program they bring runs already. */
export function debianPackage(names: string, program: string, ...options: string[]): Promise<void> {
  const turn = debian.then(async () => {
    if (await runs(program, options)) return;
    if (process.getuid?.() !== 0) throw new Error(`${program} is missing: apt-get install ${names}`);
    const env = { DEBIAN_FRONTEND: 'noninteractive' };
    await runProgram('apt-get', ['update', '-q'], { timeoutMs: INSTALL_TIMEOUT_MS, env });
    const command = ['install', '-q', '-y', '--no-install-recommends', ...names.split(' ')];
    await runProgram('apt-get', command, { timeoutMs: INSTALL_TIMEOUT_MS, env });
  });
  debian = turn.catch(() => {});
  return turn;
}

/**
 * A folder of the user's cache that `fill` filled once, whole or not at all. Its name must say everything about what is
 * in it, versions too.
 */
export function cachedFolder(name: string, fill: (folder: string) => Promise<unknown>): Promise<string> {
  const folder = join(cache, name);
  const filled = folders.get(folder) ?? fillOnce(folder, fill);
  folders.set(folder, filled);
  return filled;
}

async function fillOnce(folder: string, fill: (folder: string) => Promise<unknown>): Promise<string> {
  if (existsSync(folder)) return folder;
  mkdirSync(dirname(folder), { recursive: true });
  const fresh = mkdtempSync(`${folder}.`);
  try {
    await fill(fresh);
    renameSync(fresh, folder);
  } catch (error) {
    rmSync(fresh, { recursive: true, force: true });
    if (!existsSync(folder)) throw error; // else somebody else was quicker
  }
  return folder;
}

/** A Python environment of its own with one package of the Python Package Index, `name==version`; returns its folder. */
export async function pythonPackage(requirement: string): Promise<string> {
  await debianPackage('python3-venv', 'python3', '-c', 'import ensurepip, venv');
  return await cachedFolder(requirement.replaceAll(/[^\w.]+/g, '-'), async (fresh) => {
    await install('python3', ['-m', 'venv', fresh]);
    await install(join(fresh, 'bin/python3'), ['-m', 'pip', 'install', '--quiet', requirement]);
  });
}

/** A cached folder with the runtime dependencies of a Maven project, and a JDK to run them. */
export async function mavenJars(name: string, pom: string): Promise<string> {
  await debianPackage('default-jdk-headless', 'javac', '-version');
  return await cachedFolder(name, async (fresh) => {
    await debianPackage('maven', 'mvn', '-v');
    const to = [`-DoutputDirectory=${fresh}`, '-DincludeScope=runtime'];
    await install('mvn', ['-q', '-B', '-f', pom, 'dependency:copy-dependencies', ...to]);
  });
}

/** Runs an installer, bounded in time. */
export function install(program: string, options: readonly string[], env?: NodeJS.ProcessEnv): Promise<Buffer> {
  return runProgram(program, options, { timeoutMs: INSTALL_TIMEOUT_MS, ...(env && { env }) });
}

async function runs(program: string, options: readonly string[]): Promise<boolean> {
  return await runProgram(program, options).then(
    () => true,
    () => false,
  );
}
