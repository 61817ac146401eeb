import { nodeSetting } from '@moldau/metadata';
import { ReplicationQuota } from '@moldau/replication';
import type { Lifetime } from '../lifetime.ts';
import type { TieringHost } from '../tiering-host.ts';

type Host = Pick<TieringHost, 'clock' | 'image' | 'configuration' | 'nodeId'>;
type RateSetting = `remote.log.manager.${'copy' | 'fetch'}.max.bytes.per.second`;

/** Keeps a broker's uploads or downloads at the rate of a dynamic setting. */
export class Throttle {
  readonly #host: Host;
  readonly #setting: RateSetting;
  readonly #quota = new ReplicationQuota();

  constructor(host: Host, setting: RateSetting) {
    this.#host = host;
    this.#setting = setting;
  }

  /** Resolves when the earlier transfers are paid for. */
  async admit(bytes: number, lifetime: Lifetime): Promise<void> {
    const { clock, image, configuration, nodeId } = this.#host;
    for (;;) {
      this.#quota.bytesPerSecond = nodeSetting(image.configs, configuration, this.#setting, nodeId);
      const waitMs = (this.#quota.pausedUntil(clock.now()) ?? 0) - clock.now();
      if (waitMs < 1) return this.#quota.charge(bytes, clock.now());
      await lifetime.sleep(waitMs);
    }
  }
}
