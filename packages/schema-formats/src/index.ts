// Parses schemas, and decides whether one can read the data of another. Start with `ParsedSchema` below, which passes a
// schema to the format of its type. The format parses it, and compares it with another. comparison.ts walks types that
// have cycles. Finding the schema of a record, and resolving references: writer-schema.ts. Numbers that a double
// would round: exact-json.ts.
// The printings of other programs are recognized by avro/lookup-keys.ts and protobuf/lookup-keys.ts.
//
// avro/      avro-parser.ts reads a schema and gives its normalized form, and validate-avro.ts accepts it.
//            Compatibility: avro-comparison.ts, resolution.ts.
// json/      schema-documents.ts resolves `$ref`, and schema-compiler.ts reads the keywords. Compatibility:
//            json-comparison.ts, with object-comparison.ts for properties, variants.ts for unions and bounds.ts for
//            ranges. Whether a value fits a schema: check-value.ts.
// protobuf/  text-parser.ts reads a file, linker.ts resolves its imports, and text-printer.ts prints it, also in the
//            normalized form. Options: options.ts. Well-known types: built-in-files.ts. Compatibility: comparison.ts.

import { avroFormat } from './avro/avro-format.ts';
import { jsonSchemaFormat } from './json/json-schema-format.ts';
import { protobufFormat } from './protobuf/protobuf-format.ts';
import {
  type ComparisonRules,
  type Difference,
  invalid,
  type LookupKeys,
  type SchemaFormat,
  type SchemaForms,
  type SchemaSource,
  type SchemaType,
} from './shapes.ts';

export * from './shapes.ts';

const formats: Readonly<Record<SchemaType, SchemaFormat<unknown>>> = {
  AVRO: avroFormat,
  JSON: jsonSchemaFormat,
  PROTOBUF: protobufFormat,
};

/** May throw an InvalidSchemaError. */
export function lookupKeysOf(source: SchemaSource): LookupKeys {
  return formats[source.schemaType].lookupKeysOf(source);
}

/** A schema of any type. The constructor and the methods may throw an InvalidSchemaError. */
export class ParsedSchema {
  readonly #type: SchemaType;
  readonly #parsed: unknown;
  readonly #ambiguousName: string | undefined;

  constructor(source: SchemaSource) {
    this.#type = source.schemaType;
    this.#ambiguousName = source.ambiguousName;
    try {
      this.#parsed = formats[this.#type].parse(source);
    } catch (error) {
      // The schema may need a type that only the other meaning has.
      this.#rejectAmbiguity();
      throw error;
    }
  }

  /** Applies the rules for a new schema, which an imported one need not follow. */
  validate(): void {
    this.#rejectAmbiguity();
    formats[this.#type].validate(this.#parsed);
  }

  forms(): SchemaForms {
    return formats[this.#type].formsOf(this.#parsed);
  }

  /** Returns nothing only if the schemas are known to be compatible. */
  differencesFrom(older: ParsedSchema, rules: ComparisonRules): Difference[] {
    if (older.#type !== this.#type) return [{ path: '', change: `changed from ${older.#type} to ${this.#type}` }];
    return formats[this.#type].compare(older.#parsed, this.#parsed, rules);
  }

  #rejectAmbiguity(): void {
    if (this.#ambiguousName !== undefined)
      invalid(
        `its direct and indirect references have two different schemas as '${this.#ambiguousName}'; make all of them use the same version`,
      );
  }
}
