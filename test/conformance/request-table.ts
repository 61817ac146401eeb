import { highestVersions, type RequestCounts } from './request-counts.ts';

/** The request counts for each client name. */
export type RequestsByClient = ReadonlyMap<string, RequestCounts>;

/** Formats a row per API and a column per client. A cell has the highest version and the number of requests. */
export function requestTable(requests: RequestsByClient): string {
  const summaries = [...requests].map(([client, counts]) => ({ client, apis: summarize(counts) }));
  const names = [...new Set(summaries.flatMap(({ apis }) => [...apis.keys()]))].sort();
  const rows = [
    ['API', ...summaries.map(({ client }) => client)],
    ...names.map((name) => [name, ...summaries.map(({ apis }) => apis.get(name) ?? '')]),
  ];
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  const [head, ...body] = rows.map((row) => `| ${row.map((cell, at) => cell.padEnd(widths[at]!)).join(' | ')} |`);
  const rule = `|${widths.map((width) => '-'.repeat(width + 2)).join('|')}|`;
  return `${[head, rule, ...body].join('\n')}\n`;
}

function summarize(requests: RequestCounts): Map<string, string> {
  const total = (api: string) =>
    [...requests].reduce((sum, [request, count]) => sum + (request.startsWith(`${api} `) ? count : 0), 0);
  return new Map([...highestVersions(requests)].map(([api, version]) => [api, `v${version} × ${total(api)}`]));
}
