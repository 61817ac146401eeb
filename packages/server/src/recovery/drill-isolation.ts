import {
  type ByteReceiver,
  isLoopback,
  type ObjectStore,
  type OutgoingStream,
  type Ports,
  StartRefused,
} from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { RaftLogView } from '@moldau/raft';
import { STORES_PREFIX } from '@moldau/tiering';
import { type AddressFilter, describeSettings, hostOf, registeredNodes } from '../founding/discovery-service.ts';
import type { Established } from '../founding/establish-identity.ts';
import { wildcards } from '../listeners.ts';
import { restrictedTransport } from '../restricted-transport.ts';
import { knownNodes, type LogEndImage } from './log-contents.ts';
import { type StoredRecovery, storedRecovery } from './stored-recovery.ts';

/**
 * Keeps a node of a restore drill away from all that its metadata names: the original's nodes, its objects, and the
 * sources of its mirrors (R39). It works on the I/O ports, so that no part of the node needs to know.
 */
export class DrillIsolation implements AddressFilter {
  readonly #node: Established;
  readonly #log: RaftLogView;
  readonly #image: ClusterImage;
  readonly #recovery: StoredRecovery;
  /** The addresses that an operator has given as the drill's. */
  readonly #given: ReadonlySet<string>;

  constructor(node: Established, log: RaftLogView, image: ClusterImage, { state }: Pick<Ports, 'state'>) {
    this.#node = node;
    this.#log = log;
    this.#image = image;
    this.#recovery = storedRecovery(state);
    const { decided } = this.#recovery.progress;
    const survivors = decided
      ? [decided.chosenAddress, ...decided.attempt!.survivors.map(({ address }) => address)]
      : [];
    this.#given = new Set([...configuredAddresses(node), ...node.contacts, ...survivors]);
  }

  /** Throws if the settings of a copy still have an address of the original. */
  async checkSettings(logEndImage: LogEndImage): Promise<void> {
    if (!this.#recovery.isRestored) return;
    const backup = await logEndImage.read();
    const { endpoints, directory } = this.#node;
    const voters = this.#log.voterHistory.latest?.voters.voters ?? [];
    const ofClients = [...backup.brokers.values()].flatMap((broker) => broker.endpoints.map(addressOf));
    const originals = new Set([...ofClients, ...[...voters, ...knownNodes(backup)].map(({ address }) => address)]);
    // This process has bound its own ports, so on this machine they cannot be the original's.
    const isLocal = (host: string) => host === '' || wildcards.has(host) || isLoopback(host);
    const { peerAddress } = describeSettings(this.#node);
    const own = endpoints.filter(({ host }) => !isLocal(host)).map(addressOf);
    const ownPort = peerAddress.slice(peerAddress.lastIndexOf(':'));
    const isOwn = (address: string) =>
      address === peerAddress || (isLocal(hostOf(address)) && address.endsWith(ownPort));
    const others = configuredAddresses(this.#node).filter((address) => !isOwn(address));
    const taken = [...own, ...others].filter((address) => originals.has(address));
    if (taken.length > 0)
      throw new StartRefused(
        `${directory} belongs to a restore drill, but the settings name ${taken.join(', ')} of the original cluster`,
        'give the drill its own listeners and advertised addresses, and list only its nodes in controller.quorum.voters and controller.quorum.bootstrap.servers',
      );
  }

  /** Blanks the addresses that may be the original's, so that a command does not follow them either. */
  hide<Node extends { readonly address: string }>(nodes: readonly Node[]): Node[] {
    return nodes.map((node) => (this.#mayDial(node.address) ? node : { ...node, address: '' }));
  }

  ports(ports: Ports): Ports {
    const { objectStore } = ports;
    return {
      ...ports,
      transport: restrictedTransport(ports, (address) =>
        this.#mayDial(address)
          ? undefined
          : `a restore drill does not connect to ${address}, which may belong to the original cluster`,
      ),
      dial: (address) => unreachableConnection(address, ports),
      objectStore: objectStore && drillStore(objectStore, (remoteId) => this.#owns(remoteId)),
    };
  }

  /** The drill's recovery erases the original's addresses from the metadata, and gives every topic a new prefix. */
  get #isRecovered(): boolean {
    return !this.#recovery.isRestored && this.#image.recovery?.quorumId === this.#node.identity.quorumId;
  }

  #mayDial(address: string): boolean {
    if (this.#isRecovered || this.#given.has(address)) return true;
    const { isRestored, progress } = this.#recovery;
    // Raft follows the voters at the end of the log, which may be ahead of the image.
    const hasOwnVoters = !isRestored && this.#log.lastEpoch >= (progress.decided?.epoch ?? -1);
    return hasOwnVoters && !registeredNodes(this.#image).some((node) => node.address === address);
  }

  #owns(remoteId: string): boolean {
    const { topics, deletions } = this.#image.remote;
    const isWritten = topics.values().some((topic) => topic.remoteId === remoteId);
    return this.#isRecovered && (isWritten || deletions.values().some((id) => id === remoteId));
  }
}

function configuredAddresses(node: Established): string[] {
  const seeds = node.configuration['controller.quorum.bootstrap.servers'];
  return [describeSettings(node).peerAddress, ...node.voters.map(({ address }) => address), ...seeds];
}

function addressOf({ host, port }: { readonly host: string; readonly port: number }): string {
  return `${host}:${port}`;
}

function unreachableConnection(
  remoteAddress: string,
  { clock, timers }: Pick<Ports, 'clock' | 'timers'>,
): OutgoingStream {
  return {
    failure: { kind: 'unreachable', message: 'a restore drill does not connect to other clusters' },
    localAddress: '',
    remoteAddress,
    takesRegions: false,
    receive: (receiver: ByteReceiver) => void timers.at(clock.now(), () => receiver.closed()),
    write: () => true,
    pause() {},
    resume() {},
    end() {},
    destroy() {},
  };
}

/**
 * The object store as a restore drill may use it: it reads everything, and changes only the objects of its own remote ids
 * and a marker that it has proposed itself (R39). The second part of every key is such an id.
 */
function drillStore(store: ObjectStore, owns: (remoteId: string) => boolean): ObjectStore {
  const markers = new Set<string>();
  const check = (key: string) => {
    if (!markers.has(key) && !owns(key.split('/')[1] ?? ''))
      throw Object.assign(new Error(`a restore drill changes only its own objects, and ${key} is not one of them`), {
        isPermanent: true,
      });
  };
  return {
    get: (...request) => store.get(...request),
    list: (...request) => store.list(...request),
    isVersioned: () => store.isVersioned?.() ?? false,
    async put(key, bytes, signal) {
      if (key.startsWith(STORES_PREFIX)) markers.add(key);
      check(key);
      await store.put(key, bytes, signal);
    },
    async delete(key, signal) {
      check(key);
      await store.delete(key, signal);
    },
  };
}
