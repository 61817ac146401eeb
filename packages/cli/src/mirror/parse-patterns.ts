/**
 * Returns the patterns of a repeatable option. Each value may be a list with commas, as in MirrorMaker's settings. A
 * comma that is escaped or inside brackets, as in `a{1,3}`, belongs to its pattern.
 */
export function parsePatterns(values: readonly string[]): string[] {
  return values.flatMap((value) => {
    const patterns = [''];
    let depth = 0;
    for (const [token] of value.matchAll(/\\.|\[(?:\\.|[^\]])*\]|./gs)) {
      if ('({'.includes(token)) depth++;
      if (')}'.includes(token)) depth--;
      if (token === ',' && depth === 0) patterns.push('');
      else patterns[patterns.length - 1] += token;
    }
    return patterns.map((pattern) => pattern.trim()).filter((pattern) => pattern !== '');
  });
}
