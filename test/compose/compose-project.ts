import { execFileSync, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';

/** Compose is either a Docker plugin or, in older installations, the program `docker-compose`. */
const isPlugin = spawnSync('docker', ['compose', 'version']).status === 0;

export function docker(...args: string[]): string {
  return execFileSync('docker', args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] }).trim();
}

/** The containers of one or more Compose files, under a unique project name. */
export class ComposeProject {
  readonly #name = `moldau-${randomUUID()}`;
  readonly #files: readonly string[];

  constructor(...files: string[]) {
    this.#files = files;
  }

  get network(): string {
    return `${this.#name}_default`;
  }

  /** Returns when all containers have started and their dependencies are healthy. */
  up(): void {
    this.#compose('up', '--detach');
  }

  down(): void {
    this.#compose('down', '--volumes', '--timeout', '0');
  }

  /** Returns the id of the service's container. */
  container(service: string): string {
    return this.#compose('ps', '--all', '--quiet', service).trim();
  }

  #compose(...args: string[]): string {
    const all = ['--project-name', this.#name, ...this.#files.flatMap((file) => ['--file', file]), ...args];
    const [program, ...first] = isPlugin ? ['docker', 'compose'] : ['docker-compose'];
    return execFileSync(program!, [...first, ...all], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
  }
}
