import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { runProgram } from './run-program.ts';

/** CI installs at the lowest priority while the tests use every core. */
const INSTALL_TIMEOUT_MS = 900_000;

const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'moldau', 'conformance');

/** The cached folders that this process has requested, by path. */
const folders = new Map<string, Promise<string>>();

/** Serializes the installations, because apt holds a lock. */
let debian: Promise<unknown> = Promise.resolve();

/** Installs the space-separated Debian packages, unless `program` already runs. The installation needs root. */
export function debianPackage(names: string, program: string, ...options: string[]): Promise<void> {
  const installation = debian.then(async () => {
    if (await runs(program, options)) return;
    if (process.getuid?.() !== 0) throw new Error(`${program} is missing: apt-get install ${names}`);
    const env = { DEBIAN_FRONTEND: 'noninteractive' };
    await runProgram('apt-get', ['update', '-q'], { timeoutMs: INSTALL_TIMEOUT_MS, env });
    const command = ['install', '-q', '-y', '--no-install-recommends', ...names.split(' ')];
    await runProgram('apt-get', command, { timeoutMs: INSTALL_TIMEOUT_MS, env });
  });
  debian = installation.catch(() => {});
  return installation;
}

/**
 * Returns a folder in the user's cache. If it is missing, `fill` fills it first, atomically. The name must identify
 * the contents completely, including versions. An absolute path places the folder outside the cache.
 */
export function cachedFolder(name: string, fill: (fresh: string, final: string) => Promise<unknown>): Promise<string> {
  const folder = resolve(cache, name);
  const filled = folders.get(folder) ?? fillOnce(folder, fill);
  folders.set(folder, filled);
  return filled;
}

async function fillOnce(folder: string, fill: (fresh: string, final: string) => Promise<unknown>): Promise<string> {
  if (existsSync(folder)) return folder;
  mkdirSync(dirname(folder), { recursive: true });
  const fresh = mkdtempSync(`${folder}.`);
  try {
    await fill(fresh, folder);
    renameSync(fresh, folder);
  } catch (error) {
    rmSync(fresh, { recursive: true, force: true });
    if (!existsSync(folder)) throw error; // if it exists, another process has filled it first
  }
  return folder;
}

/** Installs Python packages, each `name==version`, into their own virtual environment, and returns that folder. */
export async function pythonPackage(...requirements: string[]): Promise<string> {
  await debianPackage('python3-venv', 'python3', '-c', 'import ensurepip, venv');
  return await cachedFolder(requirements.join().replaceAll(/[^\w.]+/g, '-'), async (fresh) => {
    await install('python3', ['-m', 'venv', fresh]);
    await install(join(fresh, 'bin/python3'), ['-m', 'pip', 'install', '--quiet', ...requirements]);
  });
}

/** Installs a JDK, and returns a cached folder with the runtime dependencies of a Maven project. */
export async function mavenJars(name: string, pom: string): Promise<string> {
  await debianPackage('default-jdk-headless', 'javac', '-version');
  return await cachedFolder(name, async (fresh) => {
    await debianPackage('maven', 'mvn', '-v');
    const to = [`-DoutputDirectory=${fresh}`, '-DincludeScope=runtime'];
    await install('mvn', ['-q', '-B', '-f', pom, 'dependency:copy-dependencies', ...to]);
  });
}

/** Runs an installer with a timeout. */
export function install(program: string, options: readonly string[], env?: NodeJS.ProcessEnv): Promise<Buffer> {
  return runProgram(program, options, { timeoutMs: INSTALL_TIMEOUT_MS, ...(env && { env }) });
}

async function runs(program: string, options: readonly string[]): Promise<boolean> {
  return await runProgram(program, options).then(
    () => true,
    () => false,
  );
}
