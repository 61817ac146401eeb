import { avroFormat } from './avro/avro-format.ts';
import { jsonSchemaFormat } from './json/json-schema-format.ts';
import { protobufFormat } from './protobuf/protobuf-format.ts';
import type { ComparisonRules, Difference, SchemaFormat, SchemaForms, SchemaSource, SchemaType } from './shapes.ts';

export * from './shapes.ts';

const formats: Readonly<Record<SchemaType, SchemaFormat<unknown>>> = {
  AVRO: avroFormat,
  JSON: jsonSchemaFormat,
  PROTOBUF: protobufFormat,
};

/** A schema of any type. The constructor and the methods may throw an InvalidSchemaError. */
export class ParsedSchema {
  readonly #type: SchemaType;
  readonly #parsed: unknown;

  constructor(source: SchemaSource) {
    this.#type = source.schemaType;
    this.#parsed = formats[this.#type].parse(source);
  }

  /** Applies the rules for a new schema, which an imported one need not follow. */
  validate(): void {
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
}
