import { ResourceType } from '@moldau/kafka-protocol';

export { ResourceType };

export interface ConfigResource {
  readonly type: ResourceType;
  readonly name: string;
}

const nothing: ReadonlyMap<string, string> = new Map();

/** The dynamic configs, by resource. */
export class ConfigurationImage {
  readonly #resources = new Map<string, { resource: ConfigResource; settings: Map<string, string> }>();
  /** No resource with a longer name has configs. Clients choose group ids, and V8 looks up long strings in linear time. */
  #longestName = 0;

  /** The configs set on this resource itself, without defaults. */
  of(type: ResourceType, name: string): ReadonlyMap<string, string> {
    if (name.length > this.#longestName) return nothing;
    return this.#resources.get(`${type}:${name}`)?.settings ?? nothing;
  }

  entries(): Iterable<{ readonly resource: ConfigResource; readonly settings: ReadonlyMap<string, string> }> {
    return this.#resources.values();
  }

  set(resource: ConfigResource, name: string, value: string | null): void {
    const key = `${resource.type}:${resource.name}`;
    const settings = this.#resources.get(key)?.settings ?? new Map<string, string>();
    this.#longestName = Math.max(this.#longestName, resource.name.length);
    if (value === null) settings.delete(name);
    else settings.set(name, value);
    if (settings.size === 0) this.#resources.delete(key);
    else if (!this.#resources.has(key)) this.#resources.set(key, { resource, settings });
  }

  /** Returns false if the resource had no configs. */
  remove(resource: ConfigResource): boolean {
    return this.#resources.delete(`${resource.type}:${resource.name}`);
  }

  copy(): ConfigurationImage {
    const copy = new ConfigurationImage();
    copy.#longestName = this.#longestName;
    for (const [key, { resource, settings }] of this.#resources) {
      copy.#resources.set(key, { resource, settings: new Map(settings) });
    }
    return copy;
  }
}
