// Writes the code blocks of the SDK's pages as a user's project: with the settings of `tsc --init`, and the published types.
import { execFileSync } from 'node:child_process';
import { globSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { buildTypes, exportEntry } from './pack/build-types.ts';
import { packages } from './pack/contents.ts';

/** The TypeScript blocks of all guides in these folders are checked. */
const GUIDES = 'docs/{concepts,connectors,operations,processing,schemas,sdk,security}/*.md';

/** The code blocks of such a page form one program. */
const CONTINUOUS = /docs\/(?:connectors|processing|schemas)\/[^/]+$/;

const sdk = "import('moldau')";

/** The types of the names that a page leaves to its reader, or that a snippet takes from an earlier one. */
const surroundings: Readonly<Record<string, string>> = {
  app: "import('moldau/processing').Topology",
  client: `${sdk}.Cluster`,
  consumer: `${sdk}.Consumer`,
  producer: `${sdk}.Producer`,
  worker: `${sdk}.Consumer`,
  bill: `(order: ${sdk}.ConsumerRecord) => Promise<void>`,
  handle: `(record: ${sdk}.ConsumerRecord) => Promise<void>`,
  store: `(records: readonly ${sdk}.ConsumerRecord[]) => Promise<void>`,
  storedOffset: `(partition: ${sdk}.TopicPartition) => Promise<number>`,
  save: `(partitions: readonly ${sdk}.TopicPartition[], counts: ReadonlyMap<number, number>) => Promise<void>`,
};

/** Stands for the file that `protoc-gen-es` generates for docs/schemas/protobuf.md. */
const ORDER_PB = `type Order = import('@bufbuild/protobuf').Message<'shop.Order'> & { id: string };
export declare const OrderSchema: import('@bufbuild/protobuf/codegenv2').GenMessage<Order>;`;

/** Exported values whose inferred types reach further into the SDK than those of the pages. */
const INFERRED = `import { type ConnectOptions, type ConsumerOptions, type OutgoingRecord, type QueueOptions, type StandardSchema, topic, type Topic } from 'moldau';
const orders = topic('orders');
const { id } = await client.admin.createTopic(orders);
const [user] = await client.admin.listUsers();
const mechanism = user?.credentials[0]?.mechanism;
const send = client.producer().send.bind(client.producer());
const consume = <From extends Topic>(from: From) => client.consumer({ topics: [from] });
const first = (records: OutgoingRecord<typeof orders>[]) => records.find(({ value }) => value !== null);
const validate = (schema: StandardSchema) => schema['~standard'].validate(1);
const issuesOf = async (schema: StandardSchema) => (await validate(schema)).issues;
const copy = (a: ConnectOptions, b: ConsumerOptions, c: QueueOptions) => [{ ...a }, { ...b }, { ...c }] as const;`;

/** Returns the folder of the project. It lies in node_modules, where imports resolve and no other check looks. */
export function writeSnippetProject(root: string): string {
  const folder = join(root, 'node_modules/.cache/snippets');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, 'gen/shop'), { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  const init = ['--init', '--noEmit', '--allowImportingTsExtensions'];
  execFileSync(join(root, 'node_modules/.bin/tsc'), init, { cwd: folder });
  renameSync(join(folder, 'tsconfig.json'), join(folder, 'tsconfig.init.json'));
  installTypes(join(folder, 'node_modules'));
  writeFileSync(join(folder, 'gen/shop/order_pb.ts'), ORDER_PB);
  const files = globSync(GUIDES, { cwd: root }).flatMap((page) =>
    snippetsOf(join(root, page)).map((snippet, index) => {
      const name = `${basename(dirname(page))}-${basename(page, '.md')}-${index}.ts`;
      writeFileSync(join(folder, name), asModule(snippet));
      return name;
    }),
  );
  if (files.length === 0) throw new Error('the guides have no TypeScript code blocks; has their markup changed?');
  writeFileSync(join(folder, 'inferred.ts'), asModule(INFERRED));
  files.push('inferred.ts');
  const s3 = join(root, 'packages/server/node_modules/@aws-sdk/client-s3/dist-types/index.d.ts');
  const project = {
    extends: './tsconfig.init.json',
    compilerOptions: { paths: { '@aws-sdk/client-s3': [s3] } },
    files,
  };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(project));
  return folder;
}

function installTypes(modules: string): void {
  const { libraries } = packages.find(({ name }) => name === 'moldau')!;
  buildTypes(join(modules, 'moldau'), Object.values(libraries));
  const exports = Object.fromEntries(Object.entries(libraries).map(exportEntry));
  writeFileSync(join(modules, 'moldau/package.json'), JSON.stringify({ name: 'moldau', type: 'module', exports }));
}

function snippetsOf(page: string): string[] {
  const text = readFileSync(page, 'utf8');
  const snippets = Array.from(text.matchAll(/```ts\n(.*?)```/gs), ([, snippet]) => snippet!);
  const fences = text.match(/(?:```|~~~) *(?:[cm]?tsx?|typescript)\b/gi) ?? [];
  if (fences.length !== snippets.length)
    throw new Error(`${page} has a TypeScript block that does not begin with \`\`\`ts`);
  return CONTINUOUS.test(page) && snippets.length > 0 ? [snippets.join('\n')] : snippets;
}

/** Every constant is exported, because a user's declaration file must be able to name its type. */
function asModule(snippet: string): string {
  const declarations = Object.entries(surroundings)
    .filter(([name]) => !new RegExp(`^(?:await |async )?(?:const|let|using|function) ${name}\\b`, 'm').test(snippet))
    .map(([name, type]) => `declare const ${name}: ${type};`);
  return [snippet.replaceAll(/^const /gm, 'export const '), ...declarations, 'export {};\n'].join('\n');
}

if (import.meta.main) writeSnippetProject(dirname(import.meta.dirname));
