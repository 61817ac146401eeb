/** Returns the keyword that the text spells in any letter case, and with `-` or `_` between its words. */
export function keywordOf<Keyword extends string>(text: string, keywords: readonly Keyword[]): Keyword | undefined {
  const plain = (word: string) =>
    word
      .trim()
      .toLowerCase()
      .replace(/(?<=[a-z])-/g, '_');
  return keywords.find((keyword) => keyword === text) ?? keywords.find((keyword) => plain(keyword) === plain(text));
}

/** Parses the name of a log's start or end: `beginning` or `earliest`, and `end` or `latest`. */
export function logEdgeOf(text: string): 'beginning' | 'end' | undefined {
  if (keywordOf(text, ['beginning', 'earliest'])) return 'beginning';
  return keywordOf(text, ['end', 'latest']) && 'end';
}
