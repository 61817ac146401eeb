import { type Configuration, Errors, type IoError, type NodeId, type Ports, Secret } from '@moldau/core';
import { KafkaClient, type KafkaClientPorts, type KafkaClientSettings } from '@moldau/kafka-client';
import type { ClusterImage, Mirror } from '@moldau/metadata';
import { SealingKeys } from '@moldau/security';
import { MirrorError } from '../mirror-error.ts';
import { clientSecurity, sealingContext } from './stored-security.ts';

/** This broker cannot encrypt or decrypt the credentials of a mirror. It is reported as the fault `secret`. */
export class SourceSecretError extends MirrorError {
  override readonly name = 'SourceSecretError';

  constructor(message: string) {
    super(Errors.INVALID_CONFIG, message);
  }
}

export interface MirrorSourcesOptions extends KafkaClientPorts {
  readonly nodeId: NodeId;
  readonly configuration: Configuration;
  readonly image: ClusterImage;
  readonly files: Pick<Ports['files'], 'readFile'>;
}

/** Shorter than the defaults, because an operator may be waiting for the result. */
export const PROMPT_TIMEOUTS = { requestTimeoutMs: 10_000, connectionSetupTimeoutMs: 5_000, retryMs: 2_000 };

/** Opens clients for the sources of mirrors. The key file is read at each use, so that keys can change without a restart. */
export class MirrorSources {
  readonly #options: MirrorSourcesOptions;
  readonly #shared = new Map<string, { readonly mirror: Mirror; readonly client: Promise<KafkaClient> }>();
  #isClosed = false;

  constructor(options: MirrorSourcesOptions) {
    this.#options = options;
  }

  /** Returns a client that the caller closes. It rejects with a SourceSecretError. */
  async open(mirror: Mirror, overrides: Partial<KafkaClientSettings> = {}): Promise<KafkaClient> {
    return this.clientFor(mirror, await this.unseal(mirror), overrides);
  }

  /** Like `open`, for a mirror that is not stored yet. Without a `sourceClusterId` any cluster is accepted. */
  clientFor(mirror: Mirror, secrets: Secret | undefined, overrides: Partial<KafkaClientSettings>): KafkaClient {
    const { name, bootstrapServers, sourceClusterId } = mirror;
    const settings = { bootstrapServers, clientId: `moldau-mirror-${name}`, clusterId: sourceClusterId || undefined };
    const client = new KafkaClient(this.#options, { ...settings, ...clientSecurity(mirror, secrets), ...overrides });
    if (this.#isClosed) client.close();
    return client;
  }

  /** The client for everything but copying records. It has the mirror's current settings, and stays open until `release`. */
  shared({ name }: Pick<Mirror, 'name'>): Promise<KafkaClient> {
    const mirror = this.#options.image.mirrors.all.get(name);
    if (mirror === undefined)
      return Promise.reject(new MirrorError(Errors.RESOURCE_NOT_FOUND, `mirror '${name}' has been deleted`));
    const known = this.#shared.get(mirror.name);
    if (known?.mirror === mirror) return known.client;
    this.release(mirror.name);
    const entry = { mirror, client: this.open(mirror, PROMPT_TIMEOUTS) };
    this.#shared.set(mirror.name, entry);
    entry.client.catch(() => this.#shared.get(mirror.name) === entry && this.#shared.delete(mirror.name));
    return entry.client;
  }

  release(name: string): void {
    this.#shared.get(name)?.client.then(
      (client) => client.close(),
      () => {},
    );
    this.#shared.delete(name);
  }

  async seal(mirror: Mirror, secrets: Secret | undefined): Promise<Buffer> {
    if (secrets === undefined) return Buffer.alloc(0);
    return (await this.#keys()).seal(secrets, sealingContext(mirror), this.#options.random);
  }

  async unseal(mirror: Mirror): Promise<Secret | undefined> {
    if (mirror.sealedSecrets.length === 0) return undefined;
    const secrets = (await this.#keys()).unseal(mirror.sealedSecrets, sealingContext(mirror));
    if (secrets !== undefined) return secrets;
    throw new SourceSecretError(
      `no key in the mirror.secret.file of broker ${this.#options.nodeId} decrypts the credentials for the source`,
    );
  }

  close(): void {
    this.#isClosed = true;
    for (const name of [...this.#shared.keys()]) this.release(name);
  }

  async #keys(): Promise<SealingKeys> {
    const { nodeId, configuration, files } = this.#options;
    const path = configuration['mirror.secret.file'];
    if (!path)
      throw new SourceSecretError(
        `broker ${nodeId} has no mirror.secret.file, which the credentials for a source need; give all brokers the same file with the output of openssl rand -base64 32`,
      );
    try {
      const contents = await files.readFile(path);
      if (contents === undefined) throw new Error('the file does not exist');
      return new SealingKeys(new Secret(contents.toString()));
    } catch (error) {
      const { message } = error as IoError;
      throw new SourceSecretError(`broker ${nodeId} cannot use its mirror.secret.file ${path}: ${message}`);
    }
  }
}
