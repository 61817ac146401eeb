import { globSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { CHART } from './chart.ts';

export interface Example {
  /** The file and the line. */
  readonly source: string;
  /** A values file. */
  readonly values: string;
  readonly options: readonly string[];
}

const ROOT = join(CHART, '../../..');
export const MANUAL = join(ROOT, 'docs/operations/kubernetes.md');

const read = (path: string) => readFileSync(path, 'utf8');
const valueNames = Object.keys(JSON.parse(read(join(CHART, 'values.schema.json'))).properties).join('|');

/** The values that the manual, the README and the chart's own comments and messages recommend. */
export function documentedExamples(): Example[] {
  const pages = globSync(['README.md', 'docs/**/*.md'], { cwd: ROOT }).map((page) => join(ROOT, page));
  const valuesFile = join(CHART, 'values.yaml');
  const examples = [
    ...pages
      .filter((page) => /helm/i.test(read(page)))
      .sort()
      .flatMap(examplesInPage),
    ...find(valuesFile, /^(\w+): (?:\{\}|\[\])\n((?:# {2}.*\n)+)/gm, ([, name, lines]) => ({
      values: `${name}:\n${lines!.replace(/^#/gm, '')}`,
    })),
    ...globSync(join(CHART, '{templates/*,files/*.mjs,values.yaml}'))
      .sort()
      .flatMap((path) => find(path, new RegExp(String.raw`\bset ((?:${valueNames})\.[\w.]+=[\w/]+)`, 'g'), asSet)),
  ];
  return [...new Map(examples.map((example) => [`${example.values}${example.options}`, example])).values()];
}

function examplesInPage(page: string): Example[] {
  // In the chart's own page, a block with a misspelled value must fail. Other pages also have YAML for other programs.
  const start = page === MANUAL ? '(?!apiVersion:)' : `(?=(?:${valueNames}):)`;
  const asFile = ([, values]: RegExpExecArray) => ({ values: values! });
  return [
    ...find(page, new RegExp(`^\`\`\`yaml\n${start}(.*?)^\`\`\``, 'gms'), asFile),
    ...find(page, /^cat > values\.yaml <<END\n(.*?)^END/gms, asFile),
    ...find(page, /\bhelm (?:install|upgrade|template) .*--set ([^\s`]+)/g, asSet),
    ...(page === MANUAL ? find(page, new RegExp(`\`((?:${valueNames})\\.[\\w.]+=[^\\s\`]+)\``, 'g'), asSet) : []),
  ];
}

function asSet([, assignment]: RegExpExecArray): Partial<Example> {
  return { options: ['--set', assignment!] };
}

function find(path: string, pattern: RegExp, convert: (match: RegExpExecArray) => Partial<Example>): Example[] {
  const text = read(path);
  return Array.from(text.matchAll(pattern), (match) => ({
    source: `${relative(ROOT, path)}:${text.slice(0, match.index).split('\n').length}`,
    values: '',
    options: [],
    ...convert(match),
  }));
}
