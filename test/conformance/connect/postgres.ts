import { chownSync, globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { debianPackage } from '../../kit/installation.ts';
import { runProgram } from '../../kit/run-program.ts';
import { BackgroundProgram } from '../background-program.ts';

/** Debian keeps the server's programs outside the PATH. */
const SERVERS = '/usr/lib/postgresql/*/bin/postgres';
const USER = 'postgres';

/** Resolves to the version of PostgreSQL. */
export async function installPostgres(): Promise<string> {
  if (globSync(SERVERS).length === 0) {
    await debianPackage('postgresql', 'sh', '-c', `ls ${SERVERS}`);
    // The package starts a service, which the test does not use.
    await runProgram('update-rc.d', ['postgresql', 'disable']);
    await runProgram('invoke-rc.d', ['postgresql', 'stop']);
  }
  return /\d+\.\d+/.exec(String(await runProgram(programPath('postgres'), ['--version'])))![0];
}

/** A PostgreSQL server with logical decoding, on a free loopback port and in a temporary directory. */
export class Postgres implements AsyncDisposable {
  readonly port: number;
  readonly user = USER;
  readonly #directory = mkdtempSync(join(tmpdir(), 'moldau-postgres-'));
  #server: BackgroundProgram | undefined;

  private constructor(port: number) {
    this.port = port;
  }

  static async start(log: string): Promise<Postgres> {
    const [port] = await freePorts(1);
    const postgres = new Postgres(port!);
    try {
      await postgres.#start(log);
    } catch (error) {
      await postgres[Symbol.asyncDispose]();
      throw error;
    }
    return postgres;
  }

  /** Runs SQL and resolves to the columns of each row. */
  async query(sql: string): Promise<string[][]> {
    const server = ['--host=127.0.0.1', `--port=${this.port}`, `--username=${USER}`, '--dbname=postgres'];
    const format = ['--no-psqlrc', '--quiet', '--no-align', '--tuples-only'];
    const output = String(await runProgram(programPath('psql'), [...server, ...format, `--command=${sql}`]));
    return output.split('\n').flatMap((line) => (line === '' ? [] : [line.split('|')]));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#server?.stop('SIGQUIT'); // an immediate shutdown, which also ends the server's child processes
    rmSync(this.#directory, { recursive: true, force: true });
  }

  async #start(log: string): Promise<void> {
    const account = await serverAccount();
    if (account !== undefined) chownSync(this.#directory, account.uid, account.gid);
    const options = { ...account, cwd: this.#directory };
    const initialization = ['-D', this.#directory, `--username=${USER}`, '--auth=trust', '--no-locale', '-E', 'UTF8'];
    await runProgram(programPath('initdb'), initialization, options);
    const settings = [
      'wal_level=logical',
      'listen_addresses=127.0.0.1',
      `port=${this.port}`,
      'unix_socket_directories=',
    ];
    const words = ['-D', this.#directory, ...settings.flatMap((setting) => ['-c', setting])];
    this.#server = new BackgroundProgram(programPath('postgres'), words, log, options);
    await this.#server.waitUntilReady(() => this.query('select 1'));
  }
}

function programPath(name: string): string {
  return join(dirname(globSync(SERVERS).sort().at(-1)!), name);
}

/** PostgreSQL does not run as root, so root starts it under the account that the package has created. */
async function serverAccount(): Promise<{ uid: number; gid: number } | undefined> {
  if (process.getuid?.() !== 0) return undefined;
  const id = async (flag: string) => Number(String(await runProgram('id', [flag, USER])));
  return { uid: await id('-u'), gid: await id('-g') };
}
