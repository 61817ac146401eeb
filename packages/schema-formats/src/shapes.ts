// The vocabulary of schemas. It loads no parser, so a broker's main thread and the codecs may import it.

export const SCHEMA_TYPES = ['AVRO', 'JSON', 'PROTOBUF'] as const;
export type SchemaType = (typeof SCHEMA_TYPES)[number];

export const SCHEMA_BYTES_MAX = 1024 * 1024;
export const SCHEMA_DEPTH_MAX = 100;

/** A version of a subject that a schema uses. */
export interface SchemaReference {
  /** The name of an Avro type, the URL in a `$ref`, or the path of an imported `.proto` file. */
  readonly name: string;
  readonly subject: string;
  readonly version: number;
}

/** A schema with everything that it needs. */
export interface SchemaSource {
  readonly schemaType: SchemaType;
  /** Protobuf is either text or a FileDescriptorProto in base64. */
  readonly schema: string;
  /** The direct and indirect references, each once, and after those that it uses. */
  readonly dependencies: readonly { readonly name: string; readonly schema: string }[];
  /** A name under which the references have two different schemas. Clients disagree on which of them applies. */
  readonly ambiguousName?: string;
}

/**
 * The spellings by which a registry recognizes and serves a schema. Each is a valid schema with the same meaning. Their
 * hashes are stored, so a change to a form would give known schemas new ids.
 */
export interface SchemaForms {
  /** Equal for schemas that differ only in whitespace, and for the text and the descriptor of one `.proto` file. */
  readonly canonical: string;
  /** Also equal for schemas that differ in the order of keys and options. */
  readonly normalized: string;
  /** Only for Protobuf: the FileDescriptorProto in base64. */
  readonly serialized?: string;
}

/**
 * How a registry recognizes another program's printing of a version. Unlike the forms, the keys are never stored, so
 * a release may change them. Two schemas that decode a record differently share none.
 */
export interface LookupKeys {
  /** The keys under which a version with this text is found. */
  readonly stored: readonly string[];
  /** The keys that a request with this text looks for, with the most exact one first. */
  readonly wanted: readonly string[];
  /** Only for Protobuf: the key of the text that Karapace would store, which lacks most options of a descriptor. */
  readonly imported?: string | undefined;
}

export interface ComparisonRules {
  /** `backward` requires that the newer schema reads the older one's data, and `forward` requires the reverse. */
  readonly direction: 'backward' | 'forward';
  /**
   * `STRICT` and `LENIENT` are the values of `compatibilityPolicy`, which applies to JSON Schema. `CONSUMERS` is for
   * `moldau schemas check`: a writer is assumed to write only the properties that it declares, and everything that
   * would make the reader reject such a record is a difference. So is a closed object that reads an open one.
   */
  readonly policy: 'STRICT' | 'LENIENT' | 'CONSUMERS';
  /** The full names of the Protobuf messages that the newer schema's records hold, if they are known. */
  readonly messages?: readonly string[];
}

/** A reason why the reader may fail. Path and change form a sentence: `items[].sku is no longer required`. */
export interface Difference {
  /** Empty for the whole schema. */
  readonly path: string;
  /** Describes the step from the older schema to the newer one, in either direction. */
  readonly change: string;
}

export function describeDifference({ path, change }: Difference): string {
  return `${path || 'the schema'} ${change}`;
}

/** The message names the cause, and is meant for the schema's author. */
export class InvalidSchemaError extends Error {}

export function invalid(message: string): never {
  throw new InvalidSchemaError(message);
}

export function checkSize(what: string, text: string): void {
  if (Buffer.byteLength(text) > SCHEMA_BYTES_MAX) invalid(`${what} is larger than ${SCHEMA_BYTES_MAX} bytes`);
}

/** The parser and the compatibility rules of one schema type. Each method may throw an InvalidSchemaError. */
export interface SchemaFormat<Parsed> {
  /** Accepts whatever can be understood, because an imported schema may break rules that its registry never checked. */
  parse(source: SchemaSource): Parsed;
  /** Applies the further rules for a new schema, such as valid defaults. */
  validate(parsed: Parsed): void;
  formsOf(parsed: Parsed): SchemaForms;
  lookupKeysOf(source: SchemaSource): LookupKeys;
  /** Returns nothing only if the schemas are known to be compatible. */
  compare(older: Parsed, newer: Parsed, rules: ComparisonRules): Difference[];
}
