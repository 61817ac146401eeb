import { countBoundReached, getOrCreate, Slots, type TopicConfiguration } from '@moldau/core';
import { topicConfiguration } from '@moldau/replication';
import { Lifetime } from './lifetime.ts';
import { Downloads } from './read/downloads.ts';
import { RemoteStore } from './store/remote-store.ts';
import { StoreMarker } from './store/store-marker.ts';
import { StoreRequests } from './store/store-requests.ts';
import { Throttle } from './store/throttle.ts';
import { DEFAULT_LIMITS, type TieringHost, type TieringLimits } from './tiering-host.ts';

/** Bounds the PUT requests of parts, which may be too small for the memory pool to bound them. */
const PARTS_IN_FLIGHT = 4;
/** After a restart, all partitions are due for a sweep at once. */
const SWEEPS_AT_ONCE = 4;

/** What all tiered partitions of a broker share. Nothing here has a timer while it is idle. */
export class Tier {
  readonly host: TieringHost;
  readonly limits: TieringLimits;
  /** Ends when the broker closes. */
  readonly lifetime: Lifetime;
  readonly store: RemoteStore;
  readonly marker: StoreMarker;
  readonly downloads: Downloads;
  readonly uploadSlots = new Slots(PARTS_IN_FLIGHT, () => countBoundReached(this.host.metrics, 'uploads'));
  readonly sweepSlots = new Slots(SWEEPS_AT_ONCE);
  readonly uploadThrottle: Throttle;
  readonly downloadThrottle: Throttle;
  readonly #settings = new Map<string, TopicConfiguration>();

  constructor(host: TieringHost) {
    this.host = host;
    this.limits = host.limits ?? DEFAULT_LIMITS;
    this.lifetime = new Lifetime(host);
    this.store = new RemoteStore(new StoreRequests(host, this.lifetime), this.lifetime);
    this.marker = new StoreMarker(host, this.store, this.lifetime);
    const cacheBytes = host.configuration['remote.log.cache.bytes'];
    this.downloads = new Downloads(host, this.lifetime, cacheBytes, this.store, this.limits.downloadsMax);
    this.uploadThrottle = new Throttle(host, 'remote.log.manager.copy.max.bytes.per.second');
    this.downloadThrottle = new Throttle(host, 'remote.log.manager.fetch.max.bytes.per.second');
  }

  /** A topic's own config. Its logs have another one, without any retention. */
  settingsOf(topicName: string): TopicConfiguration {
    const { image, nodeId, configuration } = this.host;
    return getOrCreate(this.#settings, topicName, () => topicConfiguration(image, nodeId, configuration, topicName));
  }

  forgetSettings(): void {
    this.#settings.clear();
  }
}
