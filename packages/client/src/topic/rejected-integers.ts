// Guesses from a schema's issues which integers it has rejected, and which form it expects. The standard specifies only an
// issue's path and message, so the rest depends on the library. No further case belongs here: see validate-exactly.ts.
import type { JsonInteger, JsonIntegers, Place } from './large-integers.ts';
import { keysOf, type SchemaIssue } from './standard-schema.ts';

/** What libraries add to the standard's issue. A union's issue has those of its alternatives. */
interface DetailedIssue extends SchemaIssue {
  /** The type that the field takes. Unlike the message, an application does not replace it. */
  readonly expected?: unknown;
  /** zod 4 has a list for each alternative, with relative paths. ArkType has one list, with whole paths. */
  readonly errors?: readonly (DetailedIssue | readonly DetailedIssue[])[];
  /** valibot has relative paths. */
  readonly issues?: readonly DetailedIssue[];
  /** zod 3 has whole paths. */
  readonly unionErrors?: readonly { readonly issues: readonly DetailedIssue[] }[];
}

/** Returns the issues and those nested in them, each with the issue at which its path starts. */
function withNested(issues: readonly DetailedIssue[]): Map<DetailedIssue, DetailedIssue | undefined> {
  const all = new Map<DetailedIssue, DetailedIssue | undefined>();
  const add = (list: unknown, start?: DetailedIssue): void => {
    if (Array.isArray(list)) for (const issue of list) if (!all.has(issue)) all.set(issue, start);
  };
  for (const issue of issues) all.set(issue, undefined);
  for (const issue of all.keys()) {
    add(issue.issues, issue);
    for (const alternative of issue.unionErrors ?? []) add(alternative.issues);
    for (const errors of Array.isArray(issue.errors) ? issue.errors : [])
      if (Array.isArray(errors)) add(errors, issue);
      else add([errors]);
  }
  return all;
}

function expectationOf({ expected, message }: DetailedIssue): string {
  return typeof expected === 'string' ? expected : message;
}

export function expectsBigint(issues: readonly SchemaIssue[]): boolean {
  return [...withNested(issues).keys()].some((issue) => /bigint/i.test(expectationOf(issue)));
}

/** Returns the integers that have an issue of their own, with the exact type that the schema expects, if it names one. */
export function rejectedIntegers(
  integers: JsonIntegers,
  issues: readonly SchemaIssue[] = [],
): Map<JsonInteger, 'bigint' | 'string' | undefined> {
  const places = new Map<SchemaIssue | undefined, Place | undefined>([[undefined, integers.root]]);
  const rejected = new Map<JsonInteger, 'bigint' | 'string' | undefined>();
  for (const [issue, start] of withNested(issues)) {
    const place = keysOf(issue).reduce((parent, key) => parent?.children?.get(String(key)), places.get(start));
    places.set(issue, place);
    if (place === undefined || !('text' in place)) continue;
    const [integer, expected] = [place as JsonInteger, expectationOf(issue)];
    if (/bigint/i.test(expected)) rejected.set(integer, 'bigint');
    else rejected.set(integer, rejected.get(integer) ?? (/string/i.test(expected) ? 'string' : undefined));
  }
  return rejected;
}
