import { isObject, type Json, type JsonObject, shown } from '../exact-json.ts';
import { invalid } from '../shapes.ts';
import { type Draft, draftOf } from './drafts.ts';

/** A document, or a part of one with its own `$id`. */
interface Resource {
  readonly json: Json;
  readonly url: string;
  readonly draft: Draft;
  readonly anchors: Map<string, Json>;
}

const BASE_URL = 'schema://registry/';
const HOLDS_NAMED_SCHEMAS = /^(?:properties|patternProperties|definitions|\$defs|dependencies|dependentSchemas)$/;
const HOLDS_SCHEMAS =
  /^(?:(?:all|any|one)Of|not|if|then|else|items|prefixItems|contains|propertyNames|(?:additional|unevaluated)(?:Items|Properties))$/;

/** Resolves each `$ref` within a schema and its references. It never fetches a URL. */
export class SchemaDocuments {
  /** The subschemas of the schema itself, including the definitions that it does not use. */
  readonly ownSchemas: readonly JsonObject[];
  readonly hasOneResource: boolean;
  readonly #byUrl = new Map<string, Resource>();
  readonly #byName = new Map<string, Resource>();
  readonly #resourceOf = new Map<JsonObject, Resource>();

  constructor(json: Json, references: readonly { name: string; json: Json }[]) {
    const root = this.#addDocument(json, BASE_URL, 7);
    this.ownSchemas = [...this.#resourceOf.keys()];
    for (const { name, json } of references) {
      const url = absolute(name, root.url);
      const resource = this.#addDocument(json, url, root.draft);
      this.#byName.set(name, resource);
      if (!this.#byUrl.has(url)) this.#byUrl.set(url, resource);
    }
    this.hasOneResource = new Set(this.#resourceOf.values()).size <= 1;
  }

  draftAt(schema: JsonObject): Draft {
    return this.#resourceOf.get(schema)!.draft;
  }

  resolve(ref: Json, from: JsonObject): Json {
    if (typeof ref !== 'string') invalid(`the $ref ${shown(ref)} must be a string`);
    const [address = '', encoded = ''] = ref.split('#');
    const own = this.#resourceOf.get(from)!;
    let resource = address === '' ? own : (this.#resourceAt(address, own) ?? this.#byName.get(ref));
    if (resource === undefined)
      invalid(`the $ref ${shown(ref)} is not among the schema's references, and remote schemas are never fetched`);
    const [anchor, ...pointer] = percentDecoded(encoded).split('/');
    let target = anchor ? resource.anchors.get(anchor) : resource.json;
    for (const escaped of pointer) {
      const key = escaped.replaceAll('~1', '/').replaceAll('~0', '~');
      target = Object.hasOwn(Object(target), key) ? (target as JsonObject)[key] : undefined;
      resource = this.#resourceOf.get(target as JsonObject) ?? resource;
    }
    if (!isObject(target) && typeof target !== 'boolean') invalid(`the $ref ${shown(ref)} points to no schema`);
    this.#index(target, resource); // A pointer may lead below an unknown keyword, such as OpenAPI's `components`.
    return target;
  }

  #resourceAt(address: string, own: Resource): Resource | undefined {
    const url = absolute(address, own.url);
    return (url === own.url ? (this.#byName.get(address) ?? own) : this.#byUrl.get(url)) ?? this.#byName.get(address);
  }

  #addDocument(json: Json, url: string, fallback: Draft): Resource {
    const resource = { json, url, draft: draftOf(json, fallback), anchors: new Map() };
    this.#index(json, resource);
    return this.#resourceOf.get(json as JsonObject) ?? resource;
  }

  #index(json: Json, parent: Resource): Json {
    if (!isObject(json) || this.#resourceOf.has(json)) return json;
    // Jackson writes the `id` of draft 4 without naming a draft.
    const hasOldId = parent.draft === 4 || (typeof json.id === 'string' && json.id.startsWith('urn:jsonschema:'));
    const id = json.$id ?? (hasOldId ? json.id : undefined);
    const [address, fragment] = typeof id === 'string' ? id.split('#') : [];
    let resource = parent;
    if (address) {
      resource = { json, url: absolute(address, parent.url), draft: draftOf(json, parent.draft), anchors: new Map() };
      if (!this.#byUrl.has(resource.url)) this.#byUrl.set(resource.url, resource);
    }
    this.#resourceOf.set(json, resource);
    for (const anchor of [fragment, json.$anchor, json.$dynamicAnchor])
      if (typeof anchor === 'string') resource.anchors.set(anchor, json);
    for (const [keyword, value] of Object.entries(json))
      mapSubschemas(keyword, value, (child) => this.#index(child, resource));
    return json;
  }
}

/** Returns a keyword's value with each subschema in it replaced. Named subschemas become sorted entries. */
export function mapSubschemas(keyword: string, value: Json, replace: (schema: Json) => Json): Json {
  if (HOLDS_SCHEMAS.test(keyword)) return Array.isArray(value) ? value.map(replace) : replace(value);
  if (!isObject(value) || !HOLDS_NAMED_SCHEMAS.test(keyword)) return value;
  return Object.keys(value)
    .sort()
    .map((name) => [name, replace(value[name]!)]);
}

function absolute(address: string, base: string): string {
  return (URL.parse(address, base)?.href ?? address).split('#')[0]!;
}

function percentDecoded(fragment: string): string {
  try {
    return decodeURIComponent(fragment);
  } catch {
    return fragment; // Generators leave a percent sign in a definition's name as it is.
  }
}
