// Checks the repository's rules: which packages may import which, where I/O is allowed, how long files and functions
// may be, and how files are named. It runs as a test, and as `node scripts/tidy.ts`. Each finding includes the remedy.
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { findManifestProblems, workspacePackages } from './package-map.ts';

/** A source file by its path from the root, with `/` between folders. */
export interface SourceFile {
  readonly path: string;
  readonly text: string;
}

/** One line with the location, the problem and the remedy. */
export type Finding = string;

const FILE_LINES_MAX = 500;
const FUNCTION_LINES_MAX = 60;

/** Files that may exceed the line limit, each with the reason why a split would make it harder to read. */
const longFiles: Readonly<Record<string, string>> = {
  'packages/client/src/admin.ts': 'The reference documentation of the public methods makes up the excess.',
  'packages/client/src/consumer.ts': 'The reference documentation of the public methods makes up the excess.',
  'packages/client/src/consumer/group/partition-progress.ts':
    'Its transitions share the offsets of one partition, which no other file may change.',
  'packages/client/src/producer.ts': 'The reference documentation of the public methods makes up the excess.',
  'packages/storage/src/log/log.ts': 'Its methods share the offsets of one log, which no other file may change.',
  'packages/replication/src/replica-manager.ts': 'Requests, image changes and log events act on one set of replicas.',
  'packages/replication/src/partition.ts': "A replica's role, high watermark and waiting appends change together.",
};

/** Packages that may do I/O anywhere, because they start processes and interact with users. */
const shells = ['cli', 'testing'];

/** Subpath exports that do no I/O. Every other subpath of a package is assumed to do some. */
const subpathsWithoutIo = [
  '/testing',
  '/shapes',
  '/text',
  '/internal',
  '/runtime',
  '/forwarding',
  '/worker',
  '/avro',
  '/writer-schema',
];

/** The simulator waits here for the real event loop to run all pending promise callbacks. */
const besidesIo = ['packages/simulator/src/kernel/async-tasks.ts'];

/** Globals that do I/O or are nondeterministic, each with the I/O port to use instead. */
const impureGlobals: readonly (readonly [pattern: RegExp, instead: string])[] = [
  [/\bDate\.now\b|\bnew Date\(\)|\bperformance\./, 'take the time from the Clock port'],
  [/\bset(?:Timeout|Interval|Immediate)\b/, 'wait through the Timers port'],
  [/\bMath\.random\b|\bcrypto\.(?:random\w*|getRandomValues)\b/, 'draw from the Random port'],
  [/\bconsole\./, 'write to the Logger port'],
  [/(?<![.\w])process\./, 'let main.ts pass it in'],
  [/(?:await|return|=) fetch\(/, 'use the Transport port'],
];

/** Node's modules that do no I/O. */
const pureModules = /^node:(?:assert|async_hooks|buffer|diagnostics_channel|events|module|stream|util|zlib)$/;
/** The exports of other modules that are deterministic and do no I/O. */
const pureExports: Readonly<Record<string, RegExp>> = {
  'node:crypto':
    /^(?:type )?(?:createCipheriv|createDecipheriv|createHash|createHmac|hash|pbkdf2Sync|timingSafeEqual|Hash)$/,
  'node:worker_threads': /^(?:isMarkedAsUntransferable|markAsUntransferable)$/,
};

/** `===` stops at the first difference, so its duration reveals part of a secret. */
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
  suites,
  timeLimits,
  browser,
  io,
  fileLength,
  functionLength,
  names,
  secrets,
  spreads,
  literalSpreads,
  simulatorRunsTheRealThing,
];

/** Returns every violation of the rules. */
export function findUntidy(files: Iterable<SourceFile>): Finding[] {
  const all = [...files];
  return [...all.flatMap((file) => checks.flatMap((check) => check(file))), ...importCycle(all)];
}

/** All source files except generated ones. */
export function* sourceFiles(root: string): Generator<SourceFile> {
  const patterns = ['packages/*/src/**/*.ts', `${WEB}**/*.{ts,tsx}`, 'scripts/*.{js,ts}', 'test/**/*.ts'];
  for (const path of globSync(patterns, { cwd: root }).sort())
    if (!/\/(?:generated|node_modules)\//.test(path)) yield { path, text: readFileSync(join(root, path), 'utf8') };
}

function imports({ path, text }: SourceFile): Finding[] {
  const from = packageOf(path);
  if (from === undefined) return [];
  const allowed = workspacePackages.get(from)?.dependencies;
  if (allowed === undefined) return [`${path}: package '${from}' is unknown: give it a package.json`];
  return importsIn(text).flatMap(({ module, line }) => {
    const [, to, subpath] = /^@moldau\/([\w-]+)(\/.+)?$/.exec(module) ?? [];
    if (to === undefined || to === from || to === 'test-kit') return []; // `testSupport` restricts test-kit.
    if (!allowed.includes(to))
      return [`${path}:${line}: ${from} may not import ${to}; its package.json has ${allowed.join(', ') || 'none'}`];
    if (subpath !== undefined && !subpathsWithoutIo.includes(subpath) && !mayDoIo(path))
      return [`${path}:${line}: ${module} does I/O: import it under io/ and pass in what it gives`];
    return [];
  });
}

/** Fakes and harnesses in a package's `testing/` folder must not reach the product. */
function testSupport({ path, text }: SourceFile): Finding[] {
  if (packageOf(path) === undefined || isTest(path) || /\/src\/(?:.*\/)?testing\//.test(path)) return [];
  return importsIn(text)
    .filter(({ module }) => /^(?:\.|@moldau\/[\w-]+).*\/testing(?:\/|$)|^@moldau\/test-kit$/.test(module))
    .map(({ module, line }) => `${path}:${line}: ${module} is test support, which only tests may import`);
}

/** A test suite can be read, run and deleted without the others. */
function suites({ path, text }: SourceFile): Finding[] {
  const suiteOf = (file: string) => /^test\/(?:integration\/)?[\w-]+/.exec(file)?.[0];
  return importsIn(text)
    .filter(({ module }) => module.startsWith('.'))
    .filter(({ module }) => ![undefined, 'test/kit', suiteOf(path)].includes(suiteOf(join(dirname(path), module))))
    .map(({ module, line }) => `${path}:${line}: ${module} belongs to another suite: move it to test/kit`);
}

/** A limit that is chosen for one test holds only on the machine that it was chosen on. */
function timeLimits({ path, text }: SourceFile): Finding[] {
  if (!path.endsWith('.test.ts')) return [];
  const limit = /\b(?:test|hook)Timeout\b|\btimeout: \d+_?000\b|^\}, \d+_?000\);/;
  const line = codeIn(text)
    .split('\n')
    .findIndex((code) => limit.test(code));
  return line < 0 ? [] : [`${path}:${line + 1}: a time limit of its own: omit it, or use WAIT of the test kit`];
}

/** The page shares shapes, formulas and shell quoting with the node, and nothing else. It never renders text as HTML. */
function browser({ path, text }: SourceFile): Finding[] {
  if (!path.startsWith(WEB) || isTest(path)) return [];
  const allowed =
    /^(?:@?preact\b|@moldau\/operations\/(?:shapes|terminal)$|packages\/console\/(?:web\/|src\/(?:shapes|stats)\b))/;
  const findings = importsIn(text)
    .filter(({ module }) => !allowed.test(module.startsWith('.') ? join(dirname(path), module) : module))
    .map(({ module, line }) => `${path}:${line}: the page may not import ${module}; allowed are shapes and stats`);
  const markup = /\b(?:dangerouslySetInnerHTML|innerHTML|outerHTML|insertAdjacentHTML)\b/.exec(codeIn(text));
  return markup === null
    ? findings
    : [...findings, `${path}: ${markup[0]} parses text as HTML: pass the text as a child`];
}

/** Reports one import cycle at a time, including type imports. Files in a cycle cannot be read or tested alone. */
function importCycle(files: readonly SourceFile[]): Finding[] {
  const neighbors = ({ path, text }: SourceFile) =>
    importsIn(text).flatMap(({ module }) => (module.startsWith('.') ? join(dirname(path), module) : []));
  const imported = new Map(
    files
      .filter(({ path }) => path.startsWith(WEB) || packageOf(path) !== undefined)
      .map((file) => [file.path, neighbors(file)]),
  );
  const next = (path: string) => imported.get(path)?.find((other) => imported.has(other));
  for (let left = -1; left !== imported.size;) {
    left = imported.size;
    for (const path of imported.keys()) if (next(path) === undefined) imported.delete(path); // ends here, so it is in no cycle
  }
  const way: string[] = [];
  for (let [path] = imported.keys(); path !== undefined; path = next(path)) {
    const begin = way.indexOf(path);
    if (begin >= 0)
      return [
        `${path}: in an import cycle with ${way.slice(begin + 1).join(', ')}: move the shared code to its own file`,
      ];
    way.push(path);
  }
  return [];
}

function io({ path, text }: SourceFile): Finding[] {
  if (mayDoIo(path)) return [];
  const findings = importsIn(text).flatMap(({ module, line, what }) => {
    if (/^\.{1,2}\/(?:.*\/)?io\//.test(module) && basename(path) !== 'index.ts')
      return [`${path}:${line}: ${module} does I/O: let main.ts pass in what it gives`];
    const pure =
      pureModules.test(module) || (module in pureExports && what.every((name) => pureExports[module]!.test(name)));
    return !module.startsWith('node:') || pure
      ? []
      : [`${path}:${line}: ${module} outside io/: declare a port in core/ports.ts, or use the one there is`];
  });
  for (const [index, code] of codeIn(text).split('\n').entries())
    for (const [pattern, instead] of impureGlobals) {
      const found = pattern.exec(code);
      if (found) findings.push(`${path}:${index + 1}: ${found[0]} outside io/: ${instead}`);
    }
  return findings;
}

function fileLength({ path, text }: SourceFile): Finding[] {
  const lines = text.trimEnd().split('\n').length - linesOfData(text);
  return lines <= FILE_LINES_MAX || path in longFiles
    ? []
    : [`${path}: ${lines} lines; at most ${FILE_LINES_MAX}: split it by job`];
}

/** The code is formatted, so a function ends at the next closing brace with the indentation of its first line. */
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
      : [
          `${path}:${index + 1}: a function of ${length} lines; at most ${FUNCTION_LINES_MAX}: extract its steps into functions`,
        ];
  });
}

function names({ path, text }: SourceFile): Finding[] {
  const findings = path
    .split('/')
    .filter((part) => vagueNames.test(part.replace(/\..*/, '')))
    .map((part) => `${path}: '${part}' is too vague: name it after its contents`);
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
        ? `${path}:${index + 1}: the duration of this comparison leaks a secret: use isSameSecret`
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

/** A spread object literal only keeps the formatter from adding lines, and it hides unknown properties from the compiler. */
function literalSpreads({ path, text }: SourceFile): Finding[] {
  const isFound = path.endsWith('.ts') && /^\s*\.\.\.\{/m.test(codeIn(text));
  return isFound ? [`${path}: an object literal is spread into another: list its properties instead`] : [];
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

function mayDoIo(path: string): boolean {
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

/** Replaces comments and string literals with spaces, keeping all positions. */
function codeIn(text: string): string {
  const quiet = /\/\*[\s\S]*?\*\/|\/\/.*|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`/g;
  return text.replace(quiet, (quoted) => quoted.replace(/[^\n]/g, ' '));
}

/** Counts the lines of top-level data tables, which are exempt from the length limit. */
function linesOfData(text: string): number {
  const tables = codeIn(text).matchAll(/^(?:export )?const [^\n]*[[{(]\n(?:(?:[ \t)\]}].*)?\n)*?[\])}][^\n]*$/gm);
  return [...tables].reduce((sum, [table]) => (/=>|\breturn\b/.test(table) ? sum : sum + table.split('\n').length), 0);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const root = dirname(import.meta.dirname);
  const findings = [...findUntidy(sourceFiles(root)), ...findManifestProblems(workspacePackages.values())];
  process.stdout.write(findings.map((finding) => `${finding}\n`).join(''));
  process.exitCode = findings.length === 0 ? 0 : 1;
}
