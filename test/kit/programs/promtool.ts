import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isInstalled } from '../conda-programs.ts';
import { cachedFolder, install } from '../installation.ts';
import { runProgram } from '../run-program.ts';

type Labels = Readonly<Record<string, string>>;

/**
 * Returns the machine's promtool, or else that of Debian's package, or undefined without apt. It unpacks the package into
 * the cache, because CI installs other packages meanwhile and apt admits one installation at a time.
 */
export async function promtoolProgram(): Promise<string | undefined> {
  if (isInstalled('promtool')) return 'promtool';
  if (!isInstalled('apt-get')) return undefined;
  const folder = await cachedFolder('debian-promtool', async (fresh) => {
    const lists = join(fresh, 'lists');
    mkdirSync(lists);
    const options = ['-q', '-o', `Dir::State::Lists=${lists}`, '-o', `Dir::Cache=${lists}`];
    await install('apt-get', [...options, 'update']);
    const download = (name: string) =>
      runProgram('apt-get', [...options, 'download', name], { cwd: fresh, timeoutMs: 0 });
    await download('promtool').catch(() => download('prometheus')); // older releases have no separate package
    await install('dpkg-deb', ['--extract', ...globSync(join(fresh, '*.deb')), fresh]);
    rmSync(lists, { recursive: true });
  });
  return join(folder, 'usr/bin/promtool');
}

/** Writes a series in Prometheus' notation. */
export function seriesName(name: string, labels: Labels): string {
  const pairs = Object.entries(labels).map(([label, value]) => `${label}=${JSON.stringify(value)}`);
  return `${name}{${pairs.join(',')}}`;
}

/** Runs `promtool test rules` with the contents of a test file and of its rule files. Throws what promtool reports. */
export async function runRuleTests(promtool: string, tests: object, rules: readonly object[] = []): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-rules-'));
  const write = (name: string, contents: object) => {
    writeFileSync(join(directory, name), JSON.stringify(contents));
    return join(directory, name);
  };
  try {
    const files = rules.map((contents, index) => write(`rules-${index}.json`, contents));
    await runProgram(promtool, ['test', 'rules', write('tests.json', { ...tests, rule_files: files })], {
      timeoutMs: 0,
    });
  } finally {
    rmSync(directory, { recursive: true });
  }
}
