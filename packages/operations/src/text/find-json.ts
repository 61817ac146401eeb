/** A JSON object or array within a text, such as the output of a tool. */
export interface FoundJson {
  readonly value: unknown;
  /** The line on which it begins, from 1. */
  readonly line: number;
  /** The position after its last character. */
  readonly end: number;
}

/**
 * The outermost JSON values of a text, without the headings and log lines around them. Throws what `fail` returns if there
 * is none, or if one is malformed: a truncated file must not be read as its intact parts.
 */
export function findJson(text: string, fail: (cause: string) => Error): FoundJson[] {
  const opening = /^[ \t]*(?:\{|\[\s*[{\]])|\[?\{\s*["\u201c\u201e]/gm;
  const found: FoundJson[] = [];
  let [line, counted] = [1, 0];
  for (let match = opening.exec(text); match !== null; match = opening.exec(text)) {
    for (; counted < match.index; counted++) if (text[counted] === '\n') line++;
    const end = endOfValue(text, match.index);
    if (end === undefined) throw fail(`invalid JSON: the value that begins on line ${line} is not closed`);
    found.push({ value: parse(text.slice(match.index, end), fail), line, end });
    opening.lastIndex = end;
  }
  return found.length > 0 ? found : [{ value: parse(text, fail), line, end: text.length }];
}

function endOfValue(text: string, start: number): number | undefined {
  let depth = 0;
  let isInString = false;
  for (let at = start; at < text.length; at++) {
    const character = text[at];
    if (character === '"') isInString = !isInString;
    else if (isInString) at += character === '\\' ? 1 : 0;
    else if (character === '{' || character === '[') depth++;
    else if ((character === '}' || character === ']') && --depth === 0) return at + 1;
  }
  return undefined;
}

function parse(json: string, fail: (cause: string) => Error): unknown {
  try {
    return JSON.parse(json);
  } catch (error) {
    if (/[\u201c-\u201e]/.test(json)) throw fail('invalid JSON: replace its typographic quotes with "');
    throw fail(`invalid JSON: ${(error as Error).message.replace(/\s+/g, ' ')}`); // the message quotes whole lines
  }
}
