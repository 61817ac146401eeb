import type { ReplicaLogDir } from '@moldau/client';
import { distinctBy, keywordOf, partitionName, pushAll } from '@moldau/core';
import { invalidRequest } from '../http-error.ts';
import { findJson } from '../text/find-json.ts';

const LINES_NAMED = 10;

/** The target replicas of a partition, with the preferred leader first. */
export interface Assignment {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}

interface Entry extends Assignment {
  readonly removing?: readonly number[];
  readonly log_dirs?: unknown;
}

/** The replicas that a file assigns, and the log directories that it names for some of them. */
export interface Plan {
  readonly assignments: Assignment[];
  readonly logDirs: ReplicaLogDir[];
}

/** Like `parsePlan`, for a caller that needs only the replicas. */
export function parseAssignments(file: string, text: string): Assignment[] {
  return parsePlan(file, text).assignments;
}

/**
 * Reads the JSON of Kafka's own tool, `{"version":1,"partitions":[{"topic","partition","replicas","log_dirs"}]}`, and plans as `--json`
 * prints them, whose `removing` lists the replicas to drop. Text around the JSON is skipped, so the output of that tool's
 * `--generate` and `--execute` can be pasted whole.
 */
export function parsePlan(file: string, text: string): Plan {
  const wrong = (what: string) => invalidRequest(`${file}: ${what}`);
  const read = planIn(text, wrong) as Partial<
    Record<'partitions' | 'reassignments' | 'topics' | 'logDirMoves', unknown>
  > | null;
  const entries = read?.partitions ?? read?.reassignments;
  if (read?.topics !== undefined)
    throw wrong('it lists topics but no assignments; use moldau reassign topic NAME to plan them');
  if (!Array.isArray(entries)) throw wrong('it has no list of partitions');
  const seen = new Set<string>();
  const listed = read?.logDirMoves ?? [];
  if (!Array.isArray(listed) || !listed.every(isLogDirMove))
    throw wrong('logDirMoves is not a list of { "topic": "web", "partition": 0, "broker": 1, "path": "/mnt/a" }');
  const logDirs = listed.map(({ topic, partition, broker, path }) => ({ topic, partition, broker, path }));
  const assignments = entries.map((entry: unknown, index) => {
    if (!isEntry(entry))
      throw wrong(`entry ${index + 1} does not have the form { "topic": "web", "partition": 0, "replicas": [1,2,3] }`);
    const { topic, partition, replicas, removing = [] } = entry;
    const name = `${topic}-${partition}`;
    if (seen.has(name)) throw wrong(`${name} is listed twice`);
    seen.add(name);
    pushAll(logDirs, logDirsOf(entry, wrong));
    return { topic, partition, replicas: replicas.filter((id) => !removing.includes(id)) };
  });
  return { assignments, logDirs };
}

/** Pairs the entries of `log_dirs` with the replicas. The word `any`, or null, leaves the choice to the broker. */
function logDirsOf(entry: Entry, wrong: (what: string) => Error): ReplicaLogDir[] {
  const { topic, partition, replicas, removing = [] } = entry;
  const misspelled = Object.keys(entry).find((key) => key !== 'log_dirs' && /^log[\W_]?dirs?$/i.test(key));
  if (misspelled !== undefined) throw wrong(`${partitionName(entry)}: ${misspelled} is unknown; write log_dirs`);
  const paths = [entry.log_dirs ?? []].flat().map((path: unknown) => path ?? 'any');
  const isAny = (path: unknown) => typeof path === 'string' && keywordOf(path, ['any']) !== undefined;
  const isPath = (path: unknown): path is string => typeof path === 'string' && path.trim() !== '';
  if (paths.every(isAny)) return [];
  if (paths.length !== replicas.length || !paths.every(isPath))
    throw wrong(`${partitionName(entry)}: log_dirs needs a path or "any" for each replica, in the order of replicas`);
  return replicas.flatMap((broker, index) =>
    isAny(paths[index]) || removing.includes(broker) ? [] : { topic, partition, broker, path: paths[index]! },
  );
}

function isLogDirMove(move: unknown): move is ReplicaLogDir {
  const { topic, partition, broker, path } = (move ?? {}) as Partial<Record<keyof ReplicaLogDir, unknown>>;
  return (
    typeof topic === 'string' && Number.isInteger(partition) && Number.isInteger(broker) && typeof path === 'string'
  );
}

/** `kafka-reassign-partitions --generate` prints the current assignment first, and then the proposal under this heading. */
const PROPOSAL_HEADING = /Proposed partition reassignment configuration/i;

/** The JSON under the heading of a proposal, or else the only JSON in the text. */
function planIn(text: string, wrong: (what: string) => Error): unknown {
  const found = findJson(text, wrong);
  const proposals = found.filter(({ end }, index) =>
    PROPOSAL_HEADING.test(text.slice(found[index - 1]?.end ?? 0, end)),
  );
  const { end } = found.at(-1)!;
  const dangling = text.slice(end).search(PROPOSAL_HEADING);
  if (dangling >= 0)
    throw wrong(`no plan follows the heading on line ${text.slice(0, end + dangling).split('\n').length}`);
  const candidates = proposals.length > 0 ? proposals : found;
  if (candidates.length === 1) return candidates[0]!.value;
  const plans = distinctBy(candidates, (plan) => JSON.stringify(plan.value));
  if (plans.length === 1) return plans[0]!.value;
  const lines = plans.slice(0, LINES_NAMED).map(({ line }) => line);
  throw wrong(`it has ${plans.length} different plans, on lines ${lines.join(', ')}; keep only the one that you mean`);
}

function isEntry(entry: unknown): entry is Entry {
  const { topic, partition, replicas, removing = [] } = (entry ?? {}) as Partial<Record<keyof Entry, unknown>>;
  const areIds = (list: unknown) => Array.isArray(list) && list.every(Number.isInteger);
  return typeof topic === 'string' && Number.isInteger(partition) && areIds(replicas) && areIds(removing);
}
