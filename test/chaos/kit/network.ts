import { spawnSync } from 'node:child_process';
import { moldau } from '../../kit/clusters/node-process.ts';
import type { Placement } from '../../kit/clusters/process-cluster.ts';
import { Skipped } from '../../kit/skipped.ts';

/** 198.18.0.0/15 is reserved for network tests (RFC 2544). */
const subnet = (number: number) => `198.18.${number}`;
const SUBNETS = 256;
const CLIENTS = 254;
/** Each machine has its own address, so all use the default ports. */
const PORTS = [9092, 9093, 9094];

/** The `iptables` arguments that say what happens to matching packets. */
export type Target = readonly string[];

/**
 * Connects machines 1 to `count`, each in its own network namespace, and this process to one bridge. The bridge has a
 * namespace too, so that the host's firewall does not affect traffic between machines.
 */
export class Network {
  readonly #count: number;
  readonly #name: string;
  readonly #subnet: string;

  /** Throws `Skipped` without permission to create namespaces. */
  constructor(count: number) {
    this.#count = count;
    const number = takeSubnet();
    this.#name = `moldau-${number}`;
    this.#subnet = subnet(number);
    process.once('exit', this.remove); // the namespaces must not outlive this process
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

  /** Places a `moldau server` on a machine. */
  placement(id: number): Placement {
    return { host: this.address(id), ports: PORTS, prefix: this.on(id), program: moldau };
  }

  /** Wraps a command so that it runs in a machine's namespace. */
  on(id: number, ...command: readonly string[]): string[] {
    return ['ip', 'netns', 'exec', this.#namespace(id), ...command];
  }

  /**
   * Applies firewall rules to a machine's traffic with `others` until `heal`. Without `others` they also affect
   * clients.
   */
  filterTraffic(
    id: number,
    { inbound, outbound }: { inbound?: Target; outbound?: Target },
    others?: readonly number[],
  ): void {
    const from = others === undefined ? ['!', '-i', 'lo'] : ['-s', this.#addresses(others)];
    const to = others === undefined ? ['!', '-o', 'lo'] : ['-d', this.#addresses(others)];
    if (inbound !== undefined) this.#firewall(id, '-A', 'INPUT', ...from, ...inbound);
    if (outbound !== undefined) this.#firewall(id, '-A', 'OUTPUT', ...to, ...outbound);
  }

  /** Removes a machine's rules, and returns how many packets they matched. */
  heal(id: number): number {
    const caught = ['INPUT', 'OUTPUT'].flatMap((chain) => {
      const rules = this.#firewall(id, '-nvxL', chain).split('\n').slice(2);
      this.#firewall(id, '-F', chain);
      return rules.map((rule) => Number(rule.trim().split(/\s+/)[0]));
    });
    return caught.reduce((sum, packets) => sum + packets, 0);
  }

  /** Deletes the namespaces, which also removes their links. No process may still run in them. */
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

  #firewall(id: number, ...args: readonly string[]): string {
    const [command, ...rest] = this.on(id, 'iptables', '-w', ...args);
    const { status, stderr, stdout } = spawnSync(command!, rest, { encoding: 'utf8' });
    if (status !== 0) throw new Error(`iptables ${args.join(' ')}: ${stderr}`);
    return stdout;
  }
}

/** A process owns a subnet once it has created the namespace of its bridge. */
function takeSubnet(): number {
  if (spawnSync('iptables', ['--version']).status !== 0) throw new Skipped('needs iptables');
  let failure = '';
  for (let number = 0; number < SUBNETS; number++) {
    const { error, status, stderr } = spawnSync('ip', ['netns', 'add', `moldau-${number}-switch`], {
      encoding: 'utf8',
    });
    if (status === 0) return number;
    failure = error?.message ?? stderr;
    if (!failure.includes('exists')) break;
  }
  throw new Skipped(`needs root, to create network namespaces: ${failure.trim()}`);
}

function ip(...commands: readonly string[]): void {
  for (const command of commands) {
    const { status, stderr } = spawnSync('ip', command.split(' '), { encoding: 'utf8' });
    if (status !== 0) throw new Error(`ip ${command}: ${stderr}`);
  }
}
