import type { SchemaType } from '@moldau/schema-formats/shapes';
import type { SchemaRegistryOptions } from './codec-options.ts';

export type { ServedSchema } from '@moldau/schema-formats/writer-schema';
export type { SchemaRegistryOptions };

/** A client of Confluent's REST API. */
export interface RegistryRequests {
  /** They contain no credentials. */
  readonly urls: readonly string[];
  /** `path` begins with a slash. Resolves to the parsed response, and rejects with a RegistryError. */
  request<Response>(method: string, path: string, body?: unknown): Promise<Response>;
}

/** A schema of the application, with the schemas that it uses directly. */
export interface LocalSchema {
  readonly schemaType: SchemaType;
  readonly schema: string;
  readonly references: readonly LocalReference[];
  /** Only for Protobuf: the full name of the message that records hold. */
  readonly message?: string | undefined;
  /** Only for Protobuf: the schema in the order of other printers, which is looked up if its own is not found. */
  readonly reordered?: string | undefined;
  /** Only for zod: what the fields have that their JSON Schema does not show. The path of the whole is empty. */
  readonly hidden?: readonly { readonly path: string; readonly constructs: readonly string[] }[] | undefined;
}

export interface LocalReference extends LocalSchema {
  readonly name: string;
  readonly subject: string;
}

/** What the CLI reads from a codec. The two may be of different releases, so fields can only be added. */
export interface CodecSchema extends LocalSchema {
  subject(topic: string, part: 'key' | 'value'): string;
  readonly id: 'prefix' | 'header';
  readonly register: boolean;
  /** Returns the argument of `schemaRegistry`. It is a function so that a logged codec shows no secret. */
  registryOptions(): SchemaRegistryOptions;
}
