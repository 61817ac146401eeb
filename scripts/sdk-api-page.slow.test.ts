import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DocumentationReader } from './public-api/documentation-reader.ts';
import { inspectApi } from './public-api/inspect-api.ts';
import { findUndocumented } from './sdk-api-page.ts';

const root = join(import.meta.dirname, '..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');

test('every public declaration and member has TSDoc', () => {
  // The undocumented additions prove that the check finds what it looks for. The SDK itself must add nothing to them.
  const [index, admin] = ['packages/client/src/index.ts', 'packages/client/src/admin.ts'];
  const overlay = {
    [index]: `${read(index)}
      export function undocumented(): Reachable {}
      /** Documented. */
      interface Reachable { field: number }`,
    [admin]: read(admin).replace('export class Admin {', '$& method(): void {}\n/** @internal */\nhidden(): void {}'),
  };
  const declarations = inspectApi(root, DocumentationReader.read, overlay);
  expect(findUndocumented(declarations).sort()).toEqual(['Admin.method', 'Reachable.field', 'undocumented']);
});

test('the reference omits the I/O ports and the constructors that applications do not call', () => {
  const page = globSync('docs/reference/sdk-api{,/*}.md', { cwd: root }).map(read).join('\n');
  expect(page).not.toContain('ClientPorts');
  expect(page.match(/^#+ \w+\.constructor$/gm)).toEqual(['### MoldauContainer.constructor']);
});
