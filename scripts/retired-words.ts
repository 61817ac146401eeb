// Finds words that this project once used in place of Kafka's terms, in paths, code, comments, messages and docs.
// `node scripts/retired-words.ts [PATH…]` prints them.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Finding, SourceFile } from './tidy.ts';

/** Each pattern matches one whole lowercase word. */
const retired: readonly (readonly [word: string, instead: string])[] = [
  ['(?:un)?answer(?:s|ed|ing)?', 'response, respond or return'],
  ['(?:un)?ask(?:s|ed|er|ing)?', 'request, send, call or query'],
  ['refus(?:e|es|ed|ing|al|als)', 'reject, or deny for authorization'],
  ['tell(?:s|ing)?|told', 'report, notify, log or detect'],
  ['judg(?:e|es|ed|ing|e?ments?)|hearings?|rulings?', 'authorize, validate or check'],
  ['(?:no|some|any|every)body|whoever', 'the name of the actor'],
  ['rights', 'permissions, ACLs or authorization'],
  ['visitors?|guests', 'user or principal'],
  ['doors?', 'protocol'],
  ['seats?|seated', 'ISR or ELR membership, voter or slot'],
  ['agendas?', 'scheduler'],
  ['anew', 'again'],
  ['crowds?|crowded|rush', 'high fan-out, connection storm or busy'],
  ['wish(?:es|ed)?', 'request or options'],
  ['patience', 'timeout'],
  ['trials?', 'test, fake, harness or suite'],
  ['house', 'repository'],
  ['planted', 'mutant'],
  ['films?|filmed', 'recording'],
  ['mend(?:s|ed|ing)?', 'repair or fix'],
  [
    '(?:un|de)?(?:author|recogn|serial|initial|normal|summar)is(?:e|es|ed|er|ers|ing|ation)|(?:behavi|col|neighb|hon)our\\w*|licences?',
    'American spelling',
  ],
];

/**
 * Released names, which must keep working, and terms that others have defined. They are removed from a line before the
 * search, either everywhere or only in the paths that the second pattern matches.
 */
const allowed: readonly (readonly [name: RegExp, paths?: RegExp])[] = [
  // Terms of POSIX, the visitor pattern, and other projects' names and files.
  [/\bECONNREFUSED\b|\bconnections? (?:is |are |was )?refused\b/gi],
  [/Visitor\b/g, /^packages\/(?:records|storage)\//],
  [/LICENCE/g, /third-party-licenses/],
  [/ClickHouse/g],
  [/authoriser\.class/g, /setting-names\.test/],
  // Exports, and types that the SDK's API reaches.
  [/StartRefused|start-refused/g],
  [
    /\brefusal\b|['`]rights['`]/g,
    /^packages\/(?:core\/src\/ports|rpc\/|client\/src\/cluster\/any-broker|kafka-transport\/src\/connection-pool)/,
  ],
  // Protos.
  [/OffsetAnswer|\bAsk(?:Request|Response)\b|(?:Broker\.|rpc )Ask\b/g],
  // Metrics, labels, alerts and log fields.
  [/(?:handshakes|lanes)_refused|WritesRefused|NobodySpeaksForTheCluster|formerSeats/g],
  [/\bdoor[:=`]|\.door\b/g],
  // JSON fields and values, routes, and the format of recordings.
  [/\banswers:|\brefused:|writes-refused|NO_ANSWER|'ask'|security\/ask\b|film-(?:\d|')/g],
  // Scripts, flags and files in the image.
  [/(?:bench|differential):rights|--film\b|ask-readiness/g],
  [/crowd-leader-killed|last-broker-refuses|'crowd'|bench -- crowd/g],
  [/\bfilm\b/g, /simulator\/src\/run\/command-line/],
  // The simulator's JSON output, and the names that seed its random streams.
  [
    /name[ :=]+'[A-Z]\d+ [^']*'|'lost answers'|\bneighbours\b|fork\('rights'\)|ID = 'nobody'/g,
    /^packages\/simulator\//,
  ],
];

/** Released programs and data, other people's files, generated code, and this check itself. */
const exempt =
  /^(?:test\/(?:released|kit\/fixtures)\/|LICENSE$|scripts\/retired-words\.)|\/generated\/|lock\.|\.(?:png|gz|tgz|p12|jks|sum)$/;

const patterns = retired.map(([word, instead]) => ({ word: new RegExp(`^(?:${word})$`), instead }));
const mayHaveRetired = new RegExp(retired.map(([word]) => word).join('|'), 'i');

/** Returns one finding per retired word. A word inside an identifier, such as `judgeAnswer`, counts too. */
export function findRetiredWords(files: Iterable<SourceFile>): Finding[] {
  return [...files].flatMap(({ path, text }) => [
    ...problemsIn(path, path).map((problem) => `${path}: the path ${problem}`),
    ...text
      .split('\n')
      .flatMap((line, index) => problemsIn(line, path).map((found) => `${path}:${index + 1}: ${found}`)),
  ]);
}

function problemsIn(line: string, path: string): string[] {
  if (!mayHaveRetired.test(line)) return [];
  let searched = line;
  for (const [name, paths] of allowed) if (paths?.test(path) ?? true) searched = searched.replace(name, ' ');
  return (searched.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g) ?? []).flatMap((found) => {
    const word = found.toLowerCase();
    const instead = patterns.find((each) => each.word.test(word))?.instead;
    return instead === undefined ? [] : `has '${word}'; use ${instead}`;
  });
}

/** The text files below `paths` that git tracks or would track. */
export function* checkedFiles(root: string, paths: readonly string[] = []): Generator<SourceFile> {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', '--', ...paths];
  for (const path of execFileSync('git', list, { cwd: root, encoding: 'utf8' }).split('\0')) {
    if (path === '' || exempt.test(path) || !existsSync(join(root, path))) continue;
    const text = readFileSync(join(root, path), 'utf8');
    if (!text.includes('\0')) yield { path, text };
  }
}

if (import.meta.main) {
  const findings = findRetiredWords(checkedFiles(dirname(import.meta.dirname), process.argv.slice(2)));
  process.stdout.write(findings.map((finding) => `${finding}\n`).join(''));
  process.exitCode = findings.length === 0 ? 0 : 1;
}
