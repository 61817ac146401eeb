import { type JsonDocument, parseDocument, rejectProtoKeys, sortedText } from '../exact-json.ts';
import type { SchemaFormat } from '../shapes.ts';
import { AvroComparison } from './avro-comparison.ts';
import { AvroParser, type AvroType, type NamedType, shortestSpelling } from './avro-parser.ts';
import { validateAvro } from './validate-avro.ts';

interface AvroSchema extends JsonDocument {
  readonly root: AvroType;
  /** The named types, without those of the references. */
  readonly defined: readonly NamedType[];
}

export const avroFormat: SchemaFormat<AvroSchema> = {
  parse({ schema, dependencies }) {
    const document = parseDocument(schema);
    const parser = new AvroParser();
    for (const dependency of dependencies) parser.parse(parseDocument(dependency.schema, dependency.name).json);
    return { ...document, ...parser.parse(document.json) };
  },
  validate(schema) {
    rejectProtoKeys(schema);
    validateAvro(schema.defined);
  },
  formsOf: ({ compact, json }) => ({ canonical: compact, normalized: sortedText(shortestSpelling(json)) }),
  compare(older, newer, rules) {
    const comparison = new AvroComparison(rules);
    return comparison.run(older.root, newer.root, (writer, reader) => comparison.compare(writer, reader));
  },
};
