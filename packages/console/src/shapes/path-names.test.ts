import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { named, segmentsOf } from './path-names.ts';

const nameIn = (segment: string) => decodeURIComponent(segment).replace(/^~/, '');
const names = [
  'pay',
  '/pay',
  'x/../y',
  'a//b/',
  '.',
  '..',
  '%2F',
  '100%',
  'a\\b',
  'a;b?c#d',
  '~',
  '~/~YQ',
  'figures',
  '\ufeffř 🙂',
];

test.each(names)('the name %j survives a proxy that decodes and normalizes the path', (name) => {
  const path = `groups/${named(name)}/jobs/${named(name)}`;
  expect(posix.normalize(decodeURIComponent(path))).toBe(path);
  for (const sent of [path, path.replaceAll('~', '%7E')])
    expect(segmentsOf(sent).map(nameIn)).toEqual(['groups', name, 'jobs', name]);
});

test.each(['groups/a%2Fb', 'groups/~/offsets', 'groups/~~x', 'topics/~figures'])('%s keeps its segments', (path) => {
  expect(segmentsOf(path)).toEqual(path.split('/'));
});
