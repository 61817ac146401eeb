import { chownSync, globSync, mkdtempSync, rmSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import pg from 'pg';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { condaProgramsIn, isInstalled } from '../conda-programs.ts';
import { install } from '../installation.ts';
import { BackgroundProgram } from '../programs/background-program.ts';
import { runProgram } from '../run-program.ts';
import { Skipped } from '../skipped.ts';
import { until } from '../until.ts';

/** Debian keeps the server's programs outside the PATH. */
const DEBIAN_SERVERS = '/usr/lib/postgresql/*/bin/postgres';
/** The package starts a service, which the tests do not use. */
const DEBIAN_INSTALLATION = `ls ${DEBIAN_SERVERS} && exit
  apt-get update -q || true
  DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends -o DPkg::Lock::Timeout=600 postgresql
  update-rc.d postgresql disable
  invoke-rc.d postgresql stop`;
const CONDA_PACKAGE = 'postgresql=18.6';
const isRoot = process.getuid?.() === 0;
/** PostgreSQL does not run as root, so root starts it as an unprivileged user, who cannot read root's cache. */
const account = isRoot ? { uid: 65_534, gid: 65_534 } : undefined;
const condaFolder = isRoot ? '/var/cache/moldau-tests' : '.';

export type PostgresBuild = 'debian' | 'conda';

export interface PostgresOptions {
  /** Defaults to the environment variable POSTGRES_BUILD, or else to Debian's. */
  readonly build?: PostgresBuild | undefined;
  /** Server settings, by name or as `name=value`. */
  readonly settings?: Readonly<Record<string, string | number>> | readonly string[];
  /** The server's log file. By default, it is removed with the data. */
  readonly log?: string;
}

/** Resolves to the version of PostgreSQL. Throws Skipped if this machine has no installer for it. */
export async function installPostgres(build?: PostgresBuild): Promise<string> {
  return /\d+\.\d+/.exec(String(await runProgram(join(await programFolder(build), 'postgres'), ['--version'])))![0];
}

/** Installs PostgreSQL, or prints why its tests are skipped. */
export async function hasPostgres(build?: PostgresBuild): Promise<boolean> {
  try {
    await programFolder(build);
    return true;
  } catch (error) {
    if (!(error instanceof Skipped)) throw error;
    process.stderr.write(`SKIPPED: the tests with PostgreSQL: ${error.message}\n`);
    return false;
  }
}

/** Whether the selected build has at least this major version. Otherwise it prints that the test of `feature` is skipped. */
export async function hasPostgresVersion(major: number, feature: string): Promise<boolean> {
  if (!(await hasPostgres())) return false;
  const version = await installPostgres();
  if (Number.parseInt(version, 10) >= major) return true;
  const remedy = 'POSTGRES_BUILD=conda selects the newest';
  process.stderr.write(`SKIPPED: the test of ${feature} needs PostgreSQL ${major}, not ${version}: ${remedy}\n`);
  return false;
}

/** A PostgreSQL server with logical decoding, on a free loopback port and in a temporary directory. */
export class Postgres implements AsyncDisposable {
  readonly port: number;
  readonly user = 'postgres';
  readonly directory = mkdtempSync(join(tmpdir(), 'moldau-postgres-'));
  readonly #programs: string;
  readonly #options: PostgresOptions;
  readonly #pools: pg.Pool[] = [];
  #server: BackgroundProgram | undefined;
  #databases = 0;

  private constructor(port: number, programs: string, options: PostgresOptions) {
    this.port = port;
    this.#programs = programs;
    this.#options = options;
  }

  static async start(options: PostgresOptions = {}): Promise<Postgres> {
    const programs = await programFolder(options.build);
    const [port] = await freePorts(1);
    await using onFailure = new AsyncDisposableStack();
    const postgres = onFailure.use(new Postgres(port!, programs, options));
    const { directory, user } = postgres;
    if (account !== undefined) chownSync(directory, account.uid, account.gid);
    const words = ['-D', directory, `--username=${user}`, '--auth=trust', '--no-locale', '--no-sync', '-E', 'UTF8'];
    await runProgram(postgres.programPath('initdb'), words, { ...account, cwd: directory });
    await postgres.restart();
    onFailure.move();
    return postgres;
  }

  /** The URL of the database `postgres`, for the superuser. */
  get url(): string {
    return `postgres://${this.user}@127.0.0.1:${this.port}/postgres`;
  }

  programPath(name: string): string {
    return join(this.#programs, name);
  }

  /** Runs SQL on a new connection, and resolves to the rows of its last statement as text. NULL is the empty string. */
  async query(sql: string, url = this.url): Promise<string[][]> {
    const client = new pg.Client({ connectionString: url, types: { getTypeParser: () => String } });
    await client.on('error', () => {}).connect(); // the query reports the error
    try {
      const results = [await client.query<(string | null)[]>({ text: sql, rowMode: 'array' })].flat();
      return results.at(-1)!.rows.map((row) => row.map((value) => value ?? ''));
    } finally {
      await client.end();
    }
  }

  /** Resolves to the URL of a new, empty database. */
  async createDatabase(): Promise<string> {
    const name = `database_${++this.#databases}`;
    await this.query(`create database ${name}`);
    return new URL(name, this.url).href;
  }

  /** Creates a pool that survives restarts, and ends when the server is disposed of. */
  pool(url = this.url): pg.Pool {
    this.#pools.push(new pg.Pool({ connectionString: url }).on('error', () => {}));
    return this.#pools.at(-1)!;
  }

  /** Sends SIGKILL to every process of the server, and resolves when all have ended. */
  async kill(): Promise<void> {
    const pid = this.#server?.pid;
    if (pid === undefined) return;
    // Each child has its own process group. A stopped server neither starts children nor releases their ids.
    process.kill(pid, 'SIGSTOP');
    await untilState(pid, 'T');
    const children = (await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8'))
      .trim()
      .split(' ')
      .filter(Boolean)
      .map(Number);
    for (const child of children) process.kill(child, 'SIGKILL');
    for (const child of children) await untilState(child, 'Z');
    await this.#server!.stop();
  }

  /** Starts the server again on the same port. If it still runs, it gets a fast shutdown first. */
  async restart(): Promise<void> {
    await this.#server?.stop('SIGINT');
    const { settings = [], log = join(this.directory, 'server.log') } = this.#options;
    const words = [
      'wal_level=logical',
      'listen_addresses=127.0.0.1',
      `port=${this.port}`,
      'unix_socket_directories=',
      'dynamic_shared_memory_type=mmap', // a killed server leaves nothing in /dev/shm
      ...(Array.isArray(settings) ? settings : Object.entries(settings).map((setting) => setting.join('='))),
    ].flatMap((setting) => ['-c', setting]);
    const command = ['--pdeathsig', 'QUIT', this.programPath('postgres'), '-D', this.directory, ...words];
    this.#server = new BackgroundProgram('setpriv', command, log, { ...account, cwd: this.directory });
    await this.#server.waitUntilReady(() => this.query('select 1'));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // A pool would wait forever for a connection that a failed test has not released.
    for (const pool of this.#pools) if (!pool.ending) void pool.end();
    await this.#server?.stop('SIGQUIT'); // an immediate shutdown, which also ends the server's child processes
    rmSync(this.directory, { recursive: true, force: true });
  }
}

async function programFolder(build = process.env.POSTGRES_BUILD || 'debian'): Promise<string> {
  if (process.platform !== 'linux') throw new Skipped('the tests start PostgreSQL only on Linux');
  if (build === 'conda') return await condaProgramsIn(condaFolder, [CONDA_PACKAGE]);
  if (build !== 'debian') throw new Error(`POSTGRES_BUILD must be debian or conda, but it is ${build}`);
  if (!isRoot || !isInstalled('apt-get')) {
    if (globSync(DEBIAN_SERVERS).length === 0) throw new Skipped('PostgreSQL is missing: apt-get install postgresql');
  } else {
    // Test files run in parallel processes, and none may start a server that another is still installing.
    await install('flock', ['/run/moldau-postgres.lock', 'sh', '-ec', DEBIAN_INSTALLATION]);
  }
  return dirname(globSync(DEBIAN_SERVERS).sort().at(-1)!);
}

async function untilState(pid: number, state: string): Promise<void> {
  const hasState = async () => (await readFile(`/proc/${pid}/status`, 'utf8')).includes(`State:\t${state}`);
  await until(`process ${pid} has the state ${state}`, hasState);
}
