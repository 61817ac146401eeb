import { Comparison, UndecidedError, WorkBudget } from '../comparison.ts';
import { type JsonDocument, keyOf, parseDocument, rejectProtoKeys, sortedText } from '../exact-json.ts';
import type { SchemaFormat } from '../shapes.ts';
import { checkMetaSchema } from './drafts.ts';
import { JsonComparison } from './json-comparison.ts';
import { SchemaCompiler } from './schema-compiler.ts';
import { SchemaDocuments } from './schema-documents.ts';
import type { SchemaNode } from './schema-node.ts';
import { Variants } from './variants.ts';

interface JsonSchema extends JsonDocument {
  readonly references: readonly (JsonDocument & { readonly name: string })[];
  /** The root under each `Reading`. Both are the same node unless the reading matters. */
  readonly roots: readonly SchemaNode[];
  readonly hasDynamicRefs: boolean;
}

export const jsonSchemaFormat: SchemaFormat<JsonSchema> = {
  parse({ schema, dependencies }) {
    const { json, compact } = parseDocument(schema);
    const references = dependencies.map(({ name, schema }) => ({ name, ...parseDocument(schema, name) }));
    const documents = new SchemaDocuments(json, references);
    const compiler = new SchemaCompiler(documents, 'every keyword');
    const first = compiler.compile([json]);
    const second = compiler.dependsOnReading ? new SchemaCompiler(documents, 'own draft').compile([json]) : first;
    return { json, compact, references, roots: [...first, ...second], hasDynamicRefs: compiler.hasDynamicRefs };
  },
  validate(schema) {
    rejectProtoKeys(schema);
    checkMetaSchema(schema);
    const documents = new SchemaDocuments(schema.json, schema.references);
    const nodes = new SchemaCompiler(documents, 'every keyword').compile(documents.ownSchemas);
    // No later version could be compared with a schema whose unions exhaust the budget.
    const variants = new Variants(new WorkBudget());
    for (const node of nodes) if (node.ref === undefined) variants.choicesOf(node);
  },
  formsOf: ({ compact, json }) => ({ canonical: compact, normalized: sortedText(json) }),
  lookupKeysOf({ schema }) {
    const keys = [keyOf(parseDocument(schema).json)];
    return { stored: keys, wanted: keys };
  },
  compare(older, newer, { direction, policy }) {
    if (older.compact === newer.compact && referencesText(older) === referencesText(newer)) return [];
    const comparison = new Comparison(direction);
    const nodes = new JsonComparison(comparison, policy);
    return comparison.run(older, newer, (writer, reader) => {
      if (writer.hasDynamicRefs || reader.hasDynamicRefs)
        throw new UndecidedError('a $dynamicRef or $recursiveRef may lead to several documents');
      return writer.roots.flatMap((root, reading) => nodes.compare([root], [reader.roots[reading]!]));
    });
  },
};

function referencesText({ references }: JsonSchema): string {
  return JSON.stringify(references.map(({ name, compact }) => [name, compact]));
}
