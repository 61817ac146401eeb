// The law of the house, read by a program: who may import whom, where the world may be touched, how long things get,
// what they are called. It runs as a test; `node scripts/tidy.ts` prints the same. Each finding says the wanted form.
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { findStrayDependencies, mayImport } from './package-map.ts';

/** A source file by its path from the root, with `/` between folders. */
export interface SourceFile {
  readonly path: string;
  readonly text: string;
}

/** One line: where, what, and the wanted form. */
export type Finding = string;

const FILE_LINES_MAX = 500;
const FUNCTION_LINES_MAX = 60;

/** Files that may exceed the line limit, each with the reason why a split would make it harder to read. */
const longFiles: Readonly<Record<string, string>> = {
  'packages/client/src/consumer.ts': 'The reference documentation of the public methods makes up the excess.',
};

/** Packages that are all shell: they start processes and talk to people. */
const shells = ['cli', 'testing'];

/** Subpath exports that do no I/O. Every other subpath of a package is assumed to do some. */
const entrancesWithoutIo = ['/testing', '/shapes'];

/** Where virtual time waits for the real event loop to run promises dry. */
const besidesIo = ['packages/simulator/src/kernel/async-tasks.ts'];

/** What reaches for the world, and the port that offers it instead. */
const worldly: readonly (readonly [pattern: RegExp, instead: string])[] = [
  [/\bDate\.now\b|\bnew Date\(\)|\bperformance\./, 'take the time from the Clock port'],
  [/\bset(?:Timeout|Interval|Immediate)\b/, 'wait through the Timers port'],
  [/\bMath\.random\b|\bcrypto\.(?:random\w*|getRandomValues)\b/, 'draw from the Random port'],
  [/\bconsole\./, 'write to the Logger port'],
  [/(?<![.\w])process\./, 'let main.ts pass it in'],
  [/(?:await|return|=) fetch\(/, 'use the Transport port'],
];

/** Modules of Node that only compute or load code. Of node:crypto the hashes. */
const pureModules = /^node:(?:assert|async_hooks|buffer|events|module|util|zlib)$/;
const pureCrypto = /^(?:type )?(?:createHash|createHmac|hash|pbkdf2Sync|timingSafeEqual|Hash)$/;

/** `===` stops at the first difference, and its time tells where that is. */
const secretName =
  /(?:(?<!!)\b(?:proof|password|secret|signature)|[a-z](?:Proof|Password|Secret|Signature)|(?:stored|server|client)Key|reveal\(\))/
    .source;
const comparedSecret = new RegExp(
  `${secretName}(?: [!=]== (?!undefined\\b|null\\b|[\\s\\d])|\\.equals\\()|(?:[!=]== |\\.equals\\()[\\w.#?!]*?${secretName}(?![\\w.(])`,
);

const vagueNames = /^(?:utils?|helpers?|types|common|misc|shared|lib)$/;

/** The console's page: it runs in a browser. */
const WEB = 'packages/console/web/';

const checks = [
  imports,
  testSupport,
  browser,
  world,
  fileLength,
  functionLength,
  names,
  secrets,
  spreads,
  simulatorRunsTheRealThing,
];

/** Everything that is not as it should be. */
export function findUntidy(files: Iterable<SourceFile>): Finding[] {
  const all = [...files];
  return [...all.flatMap((file) => checks.flatMap((check) => check(file))), ...circle(all)];
}

/** The code people write: what a program generated keeps its own form. */
export function* sourceFiles(root: string): Generator<SourceFile> {
  const patterns = ['packages/*/src/**/*.ts', `${WEB}**/*.{ts,tsx}`, 'scripts/*.{js,ts}', 'test/**/*.ts'];
  for (const path of globSync(patterns, { cwd: root }).sort())
    if (!/\/(?:generated|node_modules)\//.test(path)) yield { path, text: readFileSync(join(root, path), 'utf8') };
}

function imports({ path, text }: SourceFile): Finding[] {
  const from = packageOf(path);
  if (from === undefined) return [];
  const allowed = mayImport[from];
  if (allowed === undefined) return [`${path}: package '${from}' is not on the map: give it a line in scripts/tidy.ts`];
  return importsIn(text).flatMap(({ module, line }) => {
    const [, to, entrance] = /^@moldau\/([\w-]+)(\/.+)?$/.exec(module) ?? [];
    if (to === undefined || to === from) return [];
    if (!allowed.split(' ').includes(to))
      return [`${path}:${line}: ${from} may not import ${to}; allowed are ${allowed.replaceAll(' ', ', ') || 'none'}`];
    if (entrance !== undefined && !entrancesWithoutIo.includes(entrance) && !mayTouchWorld(path))
      return [`${path}:${line}: ${module} does I/O: import it under io/ and pass in what it gives`];
    return [];
  });
}

/** Fakes and harnesses in a package's `testing/` folder must not reach the product. */
function testSupport({ path, text }: SourceFile): Finding[] {
  if (packageOf(path) === undefined || isTest(path) || /\/src\/(?:.*\/)?testing\//.test(path)) return [];
  return importsIn(text)
    .filter(({ module }) => /^(?:\.|@moldau\/[\w-]+).*\/testing(?:\/|$)/.test(module))
    .map(({ module, line }) => `${path}:${line}: ${module} is test support, which only tests may import`);
}

/** The page shares shapes, formulas and shell quoting with the node, and nothing else. Whatever it shows stays text. */
function browser({ path, text }: SourceFile): Finding[] {
  if (!path.startsWith(WEB) || isTest(path)) return [];
  const allowed =
    /^(?:@?preact\b|@moldau\/operations\/(?:shapes|terminal)$|packages\/console\/(?:web\/|src\/(?:shapes|stats)\b))/;
  const findings = importsIn(text)
    .filter(({ module }) => !allowed.test(module.startsWith('.') ? join(dirname(path), module) : module))
    .map(({ module, line }) => `${path}:${line}: the page may not import ${module}; allowed are shapes and stats`);
  const markup = /\b(?:dangerouslySetInnerHTML|innerHTML|outerHTML|insertAdjacentHTML)\b/.exec(codeIn(text));
  return markup === null ? findings : [...findings, `${path}: ${markup[0]} reads text as markup: give it as a child`];
}

/** Files in a circle, types included, can only be read, moved and tested together. Tells of one circle at a time. */
function circle(files: readonly SourceFile[]): Finding[] {
  const neighbours = ({ path, text }: SourceFile) =>
    importsIn(text).flatMap(({ module }) => (module.startsWith('.') ? join(dirname(path), module) : []));
  const imported = new Map(
    files
      .filter(({ path }) => path.startsWith(WEB) || packageOf(path) !== undefined)
      .map((file) => [file.path, neighbours(file)]),
  );
  const next = (path: string) => imported.get(path)?.find((other) => imported.has(other));
  for (let left = -1; left !== imported.size; ) {
    left = imported.size;
    for (const path of imported.keys()) if (next(path) === undefined) imported.delete(path); // ends here, so in no circle
  }
  const way: string[] = [];
  for (let [path] = imported.keys(); path !== undefined; path = next(path)) {
    const begin = way.indexOf(path);
    if (begin >= 0)
      return [`${path}: in a circle with ${way.slice(begin + 1).join(', ')}: give what ties them a file of its own`];
    way.push(path);
  }
  return [];
}

function world({ path, text }: SourceFile): Finding[] {
  if (mayTouchWorld(path)) return [];
  const findings = importsIn(text).flatMap(({ module, line, what }) => {
    if (/^\.{1,2}\/(?:.*\/)?io\//.test(module) && basename(path) !== 'index.ts')
      return [`${path}:${line}: ${module} does I/O: let main.ts pass in what it gives`];
    const pure = pureModules.test(module) || (module === 'node:crypto' && what.every((name) => pureCrypto.test(name)));
    return !module.startsWith('node:') || pure
      ? []
      : [`${path}:${line}: ${module} outside io/: declare a port in core/ports.ts, or use the one there is`];
  });
  for (const [index, code] of codeIn(text).split('\n').entries())
    for (const [pattern, instead] of worldly) {
      const found = pattern.exec(code);
      if (found) findings.push(`${path}:${index + 1}: ${found[0]} outside io/: ${instead}`);
    }
  return findings;
}

function fileLength({ path, text }: SourceFile): Finding[] {
  const lines = text.trimEnd().split('\n').length - linesOfData(text);
  return lines <= FILE_LINES_MAX || path in longFiles
    ? []
    : [`${path}: ${lines} lines; at most ${FILE_LINES_MAX}: find the second idea and give it its own file`];
}

/** The code is formatted, so a function ends where a brace stands as far in as the line that opens it. */
function functionLength({ path, text }: SourceFile): Finding[] {
  if (isTest(path)) return [];
  const lines = codeIn(text).split('\n');
  return lines.flatMap((line, index) => {
    if (!/(?:=>|\)(?:: [^=]+)?) \{$/.test(line) || /^\s*(?:\} )?(?:if|for|while|switch|else|catch)\b/.test(line))
      return [];
    const end = `${/^\s*/.exec(line)?.[0]}}`;
    const length = lines.slice(index).findIndex((later) => later.startsWith(end)) + 1;
    return length <= FUNCTION_LINES_MAX
      ? []
      : [`${path}:${index + 1}: a function of ${length} lines; at most ${FUNCTION_LINES_MAX}: name its steps`];
  });
}

function names({ path, text }: SourceFile): Finding[] {
  const findings = path
    .split('/')
    .filter((part) => vagueNames.test(part.replace(/\..*/, '')))
    .map((part) => `${path}: '${part}' could hold anything: name it after the idea in it`);
  const name = basename(path).replace(/(?:(?:\.\w+)?\.test)?\.[jt]sx?$/, '');
  if (!/^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(name)) findings.push(`${path}: write file names in kebab-case`);
  if (packageOf(path) === undefined || isTest(path) || ['index', 'main', 'bin'].includes(name)) return findings;
  const exported = [...text.matchAll(/^export (?:abstract )?(class|const|function)\*? (\w+)/gm)];
  const [, kind, main = ''] = exported[0] ?? [];
  if (exported.length === 1 && kind === 'class' && !main.toLowerCase().includes(name.replaceAll('-', '')))
    findings.push(`${path}: holds class ${main}: name the file after it`);
  return findings;
}

function secrets({ path, text }: SourceFile): Finding[] {
  if (packageOf(path) === undefined || isTest(path)) return [];
  return codeIn(text)
    .split('\n')
    .flatMap((code, index) =>
      comparedSecret.test(code)
        ? `${path}:${index + 1}: the time of this comparison tells of a secret: use isSameSecret`
        : [],
    );
}

/**
 * A list that is spread into a call overflows the stack at about 120,000 items, and an Error that is spread into the fields of a log
 * line loses its message. Constants and the function's own rest parameters are short; so is a list with `// bounded: why` on or above its line.
 */
function spreads({ path, text }: SourceFile): Finding[] {
  if (!path.startsWith('packages/') || isTest(path)) return [];
  const lines = text.split('\n');
  const code = codeIn(text);
  const restParameters = new Set(Array.from(code.matchAll(/\.\.\.(\w+)(?::|\) =>)/g), ([, name]) => name));
  return spreadsIn(code).flatMap(({ line, operand, opener, callees }) => {
    const isLogged = callees.some((callee) => /logger\.(?:debug|info|warn|error)$/.test(callee));
    if (opener === '{' && isLogged && /^(?:error|cause|thrown|failure)$/.test(operand))
      return `${path}:${line}: a spread Error loses its message: log ...errorFields(${operand})`;
    const isShort = restParameters.has(operand) || /^[A-Z_]+$/.test(operand);
    if (opener !== '(' || isShort || `${lines[line - 2]}${lines[line - 1]}`.includes('// bounded: ')) return [];
    return `${path}:${line}: a long list overflows the stack when it is spread into a call: use pushAll, maxOf, minOf or a loop, or add '// bounded: why'`;
  });
}

interface Spread {
  readonly line: number;
  /** Empty unless it is a plain name. */
  readonly operand: string;
  /** The innermost open bracket. */
  readonly opener: string | undefined;
  /** What precedes each open bracket: the name of the function, if it opens a call. */
  readonly callees: readonly string[];
}

function spreadsIn(code: string): Spread[] {
  const found: Spread[] = [];
  const open: { readonly bracket: string; readonly callee: string }[] = [];
  let line = 1;
  const tokens = /\n|\\.|\.\.\.(?:(\w+)(?=\s*[,:)}\]]))?|((?:\w+\.)?\w+)?([([{])|[)\]}]/g;
  for (const [token, operand = '', callee = '', bracket] of code.matchAll(tokens)) {
    if (token === '\n') line++;
    else if (bracket !== undefined) open.push({ bracket, callee });
    else if (token.startsWith('...'))
      found.push({ line, operand, opener: open.at(-1)?.bracket, callees: open.map((each) => each.callee) });
    else if (!token.startsWith('\\')) open.pop();
  }
  return found;
}

/** The simulator proves something only about the node that ships, so it may not bring a broker of its own. */
function simulatorRunsTheRealThing({ path, text }: SourceFile): Finding[] {
  if (packageOf(path) !== 'simulator' || isTest(path)) return [];
  const messages = importsIn(text)
    .filter(({ module }) => /^@moldau\/(?:kafka-protocol|raft|rpc|broker|controller)$/.test(module))
    .flatMap(({ what }) => what.map((name) => name.replace(/^type /, '')))
    .filter((name) => /(?:Request|Message)$/.test(name));
  if (messages.length === 0) return [];
  const handler = new RegExp(`^ {2}(?:async )?[#\\w]+\\([^)]*: (${messages.join('|')})\\b`, 'm').exec(codeIn(text));
  return handler === null
    ? []
    : [
        `${path}: a class that handles ${handler[1]}: the simulator runs the shipped node, build that one with other ports`,
      ];
}

function packageOf(path: string): string | undefined {
  return /^packages\/([\w-]+)\/src\//.exec(path)?.[1];
}

function isTest(path: string): boolean {
  return path.startsWith('test/') || path.endsWith('.test.ts');
}

function mayTouchWorld(path: string): boolean {
  const from = packageOf(path);
  return (
    from === undefined ||
    shells.includes(from) ||
    isTest(path) ||
    besidesIo.includes(path) ||
    /\/io\/|\/main\.ts$/.test(path)
  );
}

interface Import {
  readonly module: string;
  readonly line: number;
  /** The names between the braces, each as written: `createHash`, `type Hash`. */
  readonly what: readonly string[];
}

function importsIn(text: string): Import[] {
  const statements = text.matchAll(
    /^(?:import|export)\b([^;'"]*?)(?:(?<=import) |from )'([^'"]+)'|\bimport\(\s*'([^']+)'/gm,
  );
  return [...statements].map((statement) => ({
    module: statement[2] ?? statement[3] ?? '',
    line: text.slice(0, statement.index).split('\n').length,
    what: (/\{([^}]*)\}/.exec(statement[1] ?? '')?.[1] ?? '*').split(',').flatMap((name) => name.trim() || []),
  }));
}

/** The text with comments and what stands in quotes blanked, line by line in place. */
function codeIn(text: string): string {
  const quiet = /\/\*[\s\S]*?\*\/|\/\/.*|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`/g;
  return text.replace(quiet, (quoted) => quoted.replace(/[^\n]/g, ' '));
}

/** Lines of tables at the top level: data is as long as it is. */
function linesOfData(text: string): number {
  const tables = codeIn(text).matchAll(/^(?:export )?const [^\n]*[[{(]\n(?:(?:[ \t)\]}].*)?\n)*?[\])}][^\n]*$/gm);
  return [...tables].reduce((sum, [table]) => (/=>|\breturn\b/.test(table) ? sum : sum + table.split('\n').length), 0);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const root = dirname(import.meta.dirname);
  const findings = [...findUntidy(sourceFiles(root)), ...findStrayDependencies(root)];
  process.stdout.write(findings.map((finding) => `${finding}\n`).join(''));
  process.exitCode = findings.length === 0 ? 0 : 1;
}
