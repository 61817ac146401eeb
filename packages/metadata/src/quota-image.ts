import { entityKey, type QuotaEntity, type QuotaSource } from '@moldau/security';

export interface EntityLimits {
  readonly entity: QuotaEntity;
  readonly limits: ReadonlyMap<string, number>;
}

/**
 * Counts quota changes across all images, so that different quotas never have the same `revision`, even after a
 * snapshot replaces the image.
 */
let revisions = 0;

/** The quotas of users, client ids and addresses (KIP-546). */
export class QuotaImage implements QuotaSource {
  #entities = new Map<string, EntityLimits>();
  #revision = 0;

  get size(): number {
    return this.#entities.size;
  }

  get revision(): number {
    return this.#revision;
  }

  of(entity: QuotaEntity): ReadonlyMap<string, number> | undefined {
    return this.#entities.get(entityKey(entity))?.limits;
  }

  entries(): Iterable<EntityLimits> {
    return this.#entities.values();
  }

  /** Undefined removes the limit. */
  set(entity: QuotaEntity, key: string, limit: number | undefined): void {
    const limits = new Map(this.of(entity));
    if (limit === undefined) limits.delete(key);
    else limits.set(key, limit);
    if (limits.size === 0) this.#entities.delete(entityKey(entity));
    else this.#entities.set(entityKey(entity), { entity, limits });
    this.#revision = ++revisions;
  }

  copy(): QuotaImage {
    const copy = new QuotaImage();
    copy.#entities = new Map(this.#entities);
    copy.#revision = this.#revision;
    return copy;
  }
}
