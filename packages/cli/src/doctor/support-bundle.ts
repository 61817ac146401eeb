import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Survey, SurveyedNode } from '@moldau/server';
import { CommandFailure } from '../command-failure.ts';
import { tarArchive } from './tar-archive.ts';

type File = readonly [path: string, text: string];

/** Writes the archive of `doctor --bundle`, and returns a line that describes it. `output` is what `doctor` printed. */
export function writeBundle(path: string, survey: Survey, output: readonly string[], now: Date): string {
  const missing = [
    ...survey.silent.map(({ id, address }) => `${id === null ? 'a node' : `node ${id}`} at ${address} did not respond`),
    ...survey.nodes
      .filter(({ report }) => report === null)
      .map(({ address, discovered }) => `${address} sent no report${discovered ? '' : ': it runs an older version'}`),
  ];
  const image = survey.nodes.find(({ report }) => report?.image)?.report?.image;
  const files: File[] = [
    ['doctor.txt', lines(output)],
    ['missing.txt', lines(missing)],
    ...(image ? [['metadata.json', json(image)] as const] : []),
    ...survey.nodes.flatMap((node, index) => filesOf(node, folderOf(survey.nodes, index))),
  ];
  const archive = tarArchive(
    files.map(([name, text]) => [`moldau-bundle/${name}`, text]),
    now,
  );
  try {
    writeFileSync(path, gzipSync(archive), { mode: 0o600 });
  } catch (error) {
    throw new CommandFailure('failed', `cannot write the bundle: ${(error as Error).message}; name another file`);
  }
  const reported = survey.nodes.filter(({ report }) => report !== null).length;
  return [`wrote ${path} with the reports of ${reported} ${reported === 1 ? 'node' : 'nodes'}`, ...missing].join('; ');
}

/** Two histories can have a node with the same id. */
function folderOf(nodes: readonly SurveyedNode[], index: number): string {
  const id = nodes[index]!.discovered?.nodeId;
  const isFirst = nodes.findIndex(({ discovered }) => discovered?.nodeId === id) === index;
  return `node-${Number(id)}${isFirst ? '' : `-${index}`}`;
}

function filesOf({ address, discovered, report }: SurveyedNode, folder: string): File[] {
  if (discovered === null) return [];
  const { details, image: _, ...view } = report ?? {};
  const { log, metrics, settings, ...machine } = details ?? {};
  const files: (readonly [string, string | undefined])[] = [
    ['node.json', json({ address, discovered, ...view, ...machine })],
    ['settings.json', settings && json(settings)],
    ['log.jsonl', log],
    ['metrics.txt', metrics],
  ];
  return files.flatMap(([name, text]): File[] => (text === undefined ? [] : [[`${folder}/${name}`, text]]));
}

function lines(texts: readonly string[]): string {
  return texts.map((text) => `${text}\n`).join('');
}

function json(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
