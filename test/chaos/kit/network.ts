import { spawnSync } from 'node:child_process';
import { Skipped } from '../../kit/skipped.ts';

/** 198.18.0.0/15 is set aside for tests like these. */
const subnet = (number: number) => `198.18.${number}`;
const SUBNETS = 256;
const CLIENTS = 254;

/** What a machine's firewall does to packets: words of `iptables`. */
export type Target = readonly string[];

/**
 * Machines 1 to `count`, each in a network namespace of its own, and this process, all plugged into one switch. The switch
 * has a namespace too, so that no firewall of the host stands between machines.
 */
export class Network {
  readonly #count: number;
  readonly #name: string;
  readonly #subnet: string;

  /** Throws a Skipped where we may not. */
  constructor(count: number) {
    this.#count = count;
    const number = takeSubnet();
    this.#name = `moldau-${number}`;
    this.#subnet = subnet(number);
    process.once('exit', this.remove); // whatever ends us
    const host = this.#name;
    const hub = this.#namespace('switch');
    const own = `${this.#subnet}.${CLIENTS}/24`;
    ip(`-n ${hub} link add switch type bridge`, `-n ${hub} link set switch up`);
    ip(`link add ${host} type veth peer name clients netns ${hub}`, `addr add ${own} dev ${host}`);
    ip(`link set ${host} up`, `-n ${hub} link set clients master switch up`);
    for (let id = 1; id <= count; id++) {
      const machine = this.#namespace(id);
      ip(`netns add ${machine}`, `-n ${hub} link add to-${id} type veth peer name eth0 netns ${machine}`);
      ip(`-n ${hub} link set to-${id} master switch up`, `-n ${machine} addr add ${this.address(id)}/24 dev eth0`);
      ip(`-n ${machine} link set eth0 up`, `-n ${machine} link set lo up`);
    }
  }

  address(id: number): string {
    return `${this.#subnet}.${id}`;
  }

  /** The same command, run on a machine. */
  on(id: number, ...command: readonly string[]): string[] {
    return ['ip', 'netns', 'exec', this.#namespace(id), ...command];
  }

  /** Treats what a machine hears and says so, until `heal`. `others` left out: everybody, clients too. */
  treat(id: number, { hears, says }: { hears?: Target; says?: Target }, others?: readonly number[]): void {
    const from = others === undefined ? ['!', '-i', 'lo'] : ['-s', this.#addresses(others)];
    const to = others === undefined ? ['!', '-o', 'lo'] : ['-d', this.#addresses(others)];
    if (hears !== undefined) this.#firewall(id, '-A', 'INPUT', ...from, ...hears);
    if (says !== undefined) this.#firewall(id, '-A', 'OUTPUT', ...to, ...says);
  }

  /** Answers how many packets a machine's rules have caught. */
  heal(id: number): number {
    const caught = ['INPUT', 'OUTPUT'].flatMap((chain) => {
      const rules = this.#firewall(id, '-nvxL', chain).split('\n').slice(2);
      this.#firewall(id, '-F', chain);
      return rules.map((rule) => Number(rule.trim().split(/\s+/)[0]));
    });
    return caught.reduce((sum, packets) => sum + packets, 0);
  }

  /** Links vanish with the namespaces at their ends; no process may run there any more. */
  readonly remove = (): void => {
    process.off('exit', this.remove);
    for (const machine of ['switch' as const, ...Array.from({ length: this.#count }, (_, index) => index + 1)])
      spawnSync('ip', ['netns', 'delete', this.#namespace(machine)]);
  };

  #namespace(machine: number | 'switch'): string {
    return `${this.#name}-${machine}`;
  }

  #addresses(machines: readonly number[]): string {
    return machines.map((id) => this.address(id)).join(',');
  }

  #firewall(id: number, ...words: readonly string[]): string {
    const [command, ...rest] = this.on(id, 'iptables', '-w', ...words);
    const { status, stderr, stdout } = spawnSync(command!, rest, { encoding: 'utf8' });
    if (status !== 0) throw new Error(`iptables ${words.join(' ')}: ${stderr}`);
    return stdout;
  }
}

/** Whoever can make the namespace of its switch has the subnet. */
function takeSubnet(): number {
  if (spawnSync('iptables', ['--version']).status !== 0) throw new Skipped('needs iptables');
  let said = '';
  for (let number = 0; number < SUBNETS; number++) {
    const { error, status, stderr } = spawnSync('ip', ['netns', 'add', `moldau-${number}-switch`], {
      encoding: 'utf8',
    });
    if (status === 0) return number;
    said = error?.message ?? stderr;
    if (!said.includes('exists')) break;
  }
  throw new Skipped(`needs root who may make network namespaces: ${said.trim()}`);
}

function ip(...commands: readonly string[]): void {
  for (const command of commands) {
    const { status, stderr } = spawnSync('ip', command.split(' '), { encoding: 'utf8' });
    if (status !== 0) throw new Error(`ip ${command}: ${stderr}`);
  }
}
