// Comments, checks and messages cite the rules of docs/internals/invariants.md by code. Each cited code has its line there, and
// each line names the check or test that guards it.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Finding, SourceFile } from './tidy.ts';

const PAGE = 'docs/internals/invariants.md';
/** The letters of the page's tables. */
const code = /(?<![\w'-])(?:[RPSILKNGXWQ]|CN|KT|MI|SP|SR|TS)\d{1,2}\b/g;
/** The folders that the page's paths are relative to. */
const folders = ['packages', 'packages/simulator/src'];

/** Codes without a line on the page, and lines whose guard is gone. */
export function findUnknownInvariants(root: string, files: Iterable<SourceFile>): Finding[] {
  const rows = [...readFileSync(join(root, PAGE), 'utf8').matchAll(/^\| (\w+) \| .* \| (`[^|]+`) \|$/gm)];
  const known = new Set(rows.map(([, name]) => name));
  const unguarded = rows.flatMap(([, name, guards = '']) =>
    guards
      .replaceAll('`', '')
      .split(', ')
      .filter((guard) => !folders.some((folder) => existsSync(join(root, folder, guard))))
      .map((guard) => `${PAGE}: ${name}: there is no ${guard}`),
  );
  const unknown = [...files].flatMap(({ path, text }) =>
    path.startsWith('packages/')
      ? text
          .split('\n')
          .flatMap((line, index) =>
            [...line.matchAll(code)]
              .filter(([name]) => !known.has(name))
              .map(([name]) => `${path}:${index + 1}: ${name} has no line in ${PAGE}`),
          )
      : [],
  );
  return [...unguarded, ...unknown];
}
