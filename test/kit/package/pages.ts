import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Returns the broken links in a folder's Markdown files, each with its page. */
export function brokenLinks(folder: string, pages = '**/*.md'): string[] {
  return globSync(pages, { cwd: folder }).flatMap((page) => {
    const text = readFileSync(join(folder, page), 'utf8');
    const links = Array.from(text.matchAll(/\]\((?!https?:)([^)#]+)/g), ([, link]) => link!);
    return links.filter((link) => !existsSync(join(folder, dirname(page), link))).map((link) => `${page}: ${link}`);
  });
}

/** Extracts the fenced code of that language. */
export function codeOf(page: string, language: string): string[] {
  return Array.from(
    readFileSync(page, 'utf8').matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms')),
    ([, code]) => code!,
  );
}
