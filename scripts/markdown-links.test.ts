import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { anchorsOf, findBrokenLinks } from './markdown-links.ts';

const root = dirname(import.meta.dirname);

test('every link in the Markdown files leads to a file and a heading', () => {
  const pages = globSync(['*.md', '{deploy,docs,packages,protos,scripts,test}/**/*.md'], {
    cwd: root,
    exclude: (path) => /(?:^|\/)(?:node_modules|dist)$/.test(path),
  });
  expect(pages).toEqual(expect.arrayContaining(['README.md', 'scripts/pack/readme/moldau.md']));
  expect(findBrokenLinks(root, pages)).toEqual([]);
});

test('missing files, missing headings and folders are reported, and code is ignored', () => {
  const folder = mkdtempSync(join(tmpdir(), 'moldau-links-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'docs'));
  writeFileSync(join(folder, 'docs/b.md'), '# B\n```sh\n# comment\n```\n');
  const lines = [
    '# A',
    '[valid](docs/b.md#b) [`valid`](#a) [external](https://example.org/x) `[code](gone.md)`',
    '```',
    '[code](gone.md)',
    '```',
    '![picture](gone.png "title") [`heading`](docs/b.md#comment) [folder](docs)',
    '[reference]: #gone',
  ];
  writeFileSync(join(folder, 'a.md'), lines.join('\n'));
  expect(findBrokenLinks(folder, ['a.md'])).toEqual([
    'a.md:6: gone.png: the file does not exist',
    'a.md:6: docs/b.md#comment: the page has no such heading',
    'a.md:6: docs: this is a folder; link to a file in it',
    'a.md:7: #gone: the page has no such heading',
  ]);
});

test('anchors drop punctuation and number repeated headings', () => {
  const page = "## `/metrics`: one node\n## A voter's [disk](x.md)\n## Check\n### Check\n";
  expect([...anchorsOf(page)]).toEqual(['metrics-one-node', 'a-voters-disk', 'check', 'check-1']);
});
