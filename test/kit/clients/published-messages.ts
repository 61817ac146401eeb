// Kafka's message definitions are not part of this repository. They are read from its jars.
import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runProgram } from '../run-program.ts';
import { kafkaJars } from './java.ts';

export interface PublishedField {
  readonly name: string;
  readonly type: string;
  readonly versions?: string;
  readonly nullableVersions?: string;
  readonly taggedVersions?: string;
  readonly tag?: number;
  readonly default?: string | number | boolean;
  readonly ignorable?: boolean;
  readonly fields?: readonly PublishedField[];
}

export interface PublishedMessage {
  readonly apiKey: number;
  readonly type: string;
  readonly name: string;
  readonly validVersions: string;
  readonly flexibleVersions: string;
  readonly fields: readonly PublishedField[];
  readonly commonStructs?: readonly PublishedField[];
}

/** Returns the definitions in a jar such as `kafka-clients`, in the order of their keys. The first call downloads the jars. */
export async function publishedMessages(artifact: string): Promise<PublishedMessage[]> {
  const jars = await kafkaJars();
  const [jar = artifact] = globSync(`${artifact}-[0-9]*.jar`, { cwd: jars });
  const cwd = mkdtempSync(join(tmpdir(), 'moldau-messages-'));
  try {
    await runProgram('jar', ['--extract', '--file', join(jars, jar), 'common'], { cwd });
    const withoutComments = (file: string) => readFileSync(join(cwd, file), 'utf8').replace(/^\s*\/\/.*/gm, '');
    const all: PublishedMessage[] = globSync('common/*/*.json', { cwd }).map((file) =>
      JSON.parse(withoutComments(file)),
    );
    return all.filter(({ apiKey }) => apiKey !== undefined).sort((one, other) => one.apiKey - other.apiKey);
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Parses a version range such as '3', '3+' or '3-7'. 'none' is the empty range. */
export function range(text = 'none'): readonly [min: number, max: number] {
  const [, min, open, max] = /^(\d+)(\+)?(?:-(\d+))?$/.exec(text) ?? [];
  if (min === undefined) return [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  return [Number(min), open ? Number.POSITIVE_INFINITY : Number(max ?? min)];
}
