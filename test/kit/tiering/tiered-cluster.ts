import type { Cluster } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { expect } from 'vitest';
import { moldau, type Result } from '../programs/moldau.ts';
import { until } from '../until.ts';
import type { StoreSettings } from './s3-settings.ts';

/** A cluster in this process whose topic `web` is uploaded at once, and deleted locally as soon as possible. */
export class TieredCluster implements AsyncDisposable {
  readonly cluster: TestCluster;
  readonly client: Cluster;

  private constructor(cluster: TestCluster, client: Cluster) {
    this.cluster = cluster;
    this.client = client;
  }

  static async start(store: StoreSettings, brokers = 1): Promise<TieredCluster> {
    const cluster = await startCluster({ brokers, settings: { 'remote.log.manager.task.interval.ms': 200, ...store } });
    return new TieredCluster(cluster, await cluster.client());
  }

  /** Runs a command line without quotes. */
  run(line: string): Promise<Result> {
    return moldau(line.split(' '), '', this.cluster.bootstrap);
  }

  async ok(line: string): Promise<string> {
    const { code, stdout, stderr } = await this.run(line);
    expect(code, `${line}: ${stderr}${stdout}`).toBe(0);
    return stdout;
  }

  /** Returns the message of a command that must fail. */
  async rejected(line: string): Promise<string> {
    const { code, stderr } = await this.run(line);
    expect(code, line).not.toBe(0);
    return stderr;
  }

  async create(topic = 'web'): Promise<void> {
    const configs = ['remote.storage.enable=true', 'local.retention.bytes=0', 'file.delete.delay.ms=100'];
    await this.ok(`topics create ${topic} --partitions 1 --config ${configs.join(' --config ')}`);
  }

  async write(values: readonly string[], topic = 'web'): Promise<void> {
    await using producer = this.client.producer();
    await producer.sendMany(values.map((value) => ({ topic, value })));
  }

  /** Waits until the leader has no record below this offset on its disk. */
  async offloaded(endOffset: number, topic = 'web'): Promise<void> {
    await until(`the records up to ${endOffset} are only in the store`, async () => {
      const [partition] = await this.client.admin.describeReplicas([{ topic, partition: 0 }]);
      return partition!.remote?.localStartOffset === endOffset;
    });
  }

  async values(topic = 'web'): Promise<string[]> {
    return (await this.cluster.records(topic)).map(({ value }) => String(value));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.cluster.stop();
  }
}
