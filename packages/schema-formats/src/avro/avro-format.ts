import { rejectProtoKeys, sortedText } from '../exact-json.ts';
import type { SchemaFormat } from '../shapes.ts';
import { AvroComparison } from './avro-comparison.ts';
import { type AvroSchema, parseAvro, shortestSpelling } from './avro-parser.ts';
import { avroLookupKeys } from './lookup-keys.ts';
import { validateAvro } from './validate-avro.ts';

export const avroFormat: SchemaFormat<AvroSchema> = {
  parse: parseAvro,
  validate(schema) {
    rejectProtoKeys(schema);
    validateAvro(schema.defined);
  },
  formsOf: ({ compact, json }) => ({ canonical: compact, normalized: sortedText(shortestSpelling(json)) }),
  lookupKeysOf: (source) => avroLookupKeys(parseAvro(source)),
  compare(older, newer, rules) {
    const comparison = new AvroComparison(rules);
    return comparison.run(older.root, newer.root, (writer, reader) => comparison.compare(writer, reader));
  },
};
