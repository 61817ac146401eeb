// Each package's index.ts begins with a map in `//` comments: its job, where to start reading, and which file has which
// responsibility. This file checks that the maps exist, and that they keep up with the files.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A map has to be read whole, so it stays short. */
const LINES_MAX = 45;
/** A file with an extension, or a folder with a final slash. Text in backticks is never a path. */
const PATH = /(?<![\w./-])[\w./-]+(?:\.(?:tsx?|md|proto)\b|\/(?![\w.-]*\w))/g;
/** Folders that a map need not name. */
const unmapped = ['testing'];

/**
 * Returns what is wrong in the map of a package. A line that begins with a folder and two spaces opens a section, which continues on
 * the indented lines. A path is relative to its section's folder, or else to `src/`. A path with a slash in it may also
 * begin in `packages/` or in the repository's root.
 */
export function findMapProblems(root: string, name: string): string[] {
  const index = `packages/${name}/src/index.ts`;
  const source = join(root, 'packages', name, 'src');
  const lines =
    /^(?:\/\/.*\n)+/
      .exec(readFileSync(join(root, index), 'utf8'))?.[0]
      .trimEnd()
      .split('\n') ?? [];
  if (!/\bStart with\b/.test(lines.join('').replaceAll('//', '')))
    return [`${index}: begin the file with a map that says "Start with" and names a file`];
  const problems = lines.length > LINES_MAX ? [`${index}: a map of ${lines.length} lines; at most ${LINES_MAX}`] : [];
  const named: string[] = [];
  for (const { path, section, line } of pathsIn(lines)) {
    const own = join(source, section, path);
    const others = path.includes('/') ? [join(root, 'packages', path), join(root, path)] : [];
    if (existsSync(own)) named.push(own);
    else if (!others.some((other) => existsSync(other)))
      problems.push(`${index}:${line}: ${section}${path} does not exist: update the map`);
  }
  for (const entry of readdirSync(source, { withFileTypes: true })) {
    const folder = join(source, entry.name, '/');
    if (entry.isDirectory() && !unmapped.includes(entry.name) && !named.some((path) => path.startsWith(folder)))
      problems.push(`${index}: add ${entry.name}/ to the map`);
  }
  return problems;
}

function* pathsIn(lines: readonly string[]): Generator<{ path: string; section: string; line: number }> {
  let section = '';
  for (const [index, comment] of lines.entries()) {
    const [, indent, opened, text = ''] = /^\/\/ ?( *)(?:(\S+\/) {2})?(.*)/.exec(comment)!;
    if (opened !== undefined) yield { path: opened, section: '', line: index + 1 };
    if (indent === '') section = opened ?? '';
    for (const [path] of text.replaceAll(/`[^`]*`/g, '').matchAll(PATH)) yield { path, section, line: index + 1 };
  }
}
