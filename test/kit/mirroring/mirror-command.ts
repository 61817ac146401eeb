import type { MirrorDescription, MirrorPartitionDescription } from '@moldau/client';
import { WAIT } from '@moldau/test-kit';
import { expect, vi } from 'vitest';
import { moldau, type Result } from '../programs/moldau.ts';
import { until } from '../until.ts';

/** Runs `moldau mirror` against one cluster. A command line is split at its spaces. */
export class MirrorCommand {
  readonly #cluster: { readonly bootstrap: string };
  readonly #options: readonly string[];

  constructor(cluster: { readonly bootstrap: string }, options: readonly string[] = []) {
    this.#cluster = cluster;
    this.#options = options;
  }

  run(line: string): Promise<Result> {
    return moldau(['mirror', ...line.split(' '), ...this.#options], '', this.#cluster.bootstrap);
  }

  /** Returns the standard output of a command that must succeed. */
  async ok(line: string): Promise<string> {
    const { code, stdout, stderr } = await this.run(line);
    expect(code, `moldau mirror ${line}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  }

  /** Returns the only line of a command that must be rejected. */
  async rejected(line: string): Promise<string> {
    const { code, stdout, stderr } = await this.run(line);
    expect({ code, stdout, lines: stderr.trimEnd().split('\n').length }, stderr).toEqual({
      code: 2,
      stdout: '',
      lines: 1,
    });
    return stderr;
  }

  async describe(name: string): Promise<MirrorDescription> {
    return JSON.parse(await this.ok(`describe ${name} --groups --json`)) as MirrorDescription;
  }

  async partitions(name: string, topic?: string): Promise<MirrorPartitionDescription[]> {
    const { topics } = await this.describe(name);
    return topics.filter((each) => topic === undefined || each.name === topic).flatMap(({ partitions }) => partitions);
  }

  /** Waits until the topic has exactly these end offsets here. */
  async untilEnds(name: string, topic: string, ends: readonly number[]): Promise<void> {
    const actual = async () => (await this.partitions(name, topic)).map(({ endOffset }) => endOffset);
    await vi.waitFor(async () => expect(await actual()).toEqual(ends), WAIT);
  }

  async untilFault(name: string, topic: string, fault: string): Promise<void> {
    const hasFault = async () => (await this.partitions(name, topic)).some((partition) => partition.fault === fault);
    await until(`${topic} has the fault ${fault}`, hasFault, undefined, 200);
  }
}

/** Sums a metric over the nodes at these HTTP addresses. `labels` is a part of the series' label text. */
export async function metricSum(addresses: readonly string[], name: string, labels = ''): Promise<number> {
  const pages = await Promise.all(addresses.map(async (address) => (await fetch(`http://${address}/metrics`)).text()));
  const lines = pages.join('').split('\n');
  const series = lines.filter((line) => line.startsWith(`${name}{`) && line.includes(labels));
  return series.reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0);
}
