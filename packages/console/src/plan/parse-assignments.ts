import { wrongRequest } from '../refusal.ts';

/** Who shall hold a partition, the preferred leader first. */
export interface Assignment {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}

interface Entry extends Assignment {
  readonly removing?: readonly number[];
}

/**
 * Reads the JSON of Kafka's own tool, `{"version":1,"partitions":[{"topic","partition","replicas"}]}`, or all that it
 * prints with `--generate`, of which the proposal counts; and plans as `--json` prints them, where replicas that are to go
 * stand in `removing`.
 */
export function parseAssignments(file: string, text: string): Assignment[] {
  const wrong = (what: string) => wrongRequest(`${file}: ${what}`);
  let read: { readonly partitions?: unknown; readonly reassignments?: unknown; readonly topics?: unknown } | null;
  try {
    read = JSON.parse(proposalIn(text) ?? text);
  } catch (error) {
    throw wrong(`it is no JSON: ${(error as Error).message.replace(/\s+/g, ' ')}`); // it quotes lines
  }
  const entries = read?.partitions ?? read?.reassignments;
  if (read?.topics !== undefined) throw wrong('it names topics only; moldau reassign topic NAME plans their moves');
  if (!Array.isArray(entries)) throw wrong('it has no list of partitions');
  const seen = new Set<string>();
  return entries.map((entry: unknown, index) => {
    if (!isEntry(entry))
      throw wrong(`entry ${index + 1} is not { "topic": "web", "partition": 0, "replicas": [1,2,3] }`);
    const { topic, partition, replicas, removing = [] } = entry;
    const name = `${topic}-${partition}`;
    if (seen.has(name)) throw wrong(`${name} is there twice`);
    seen.add(name);
    return { topic, partition, replicas: replicas.filter((id) => !removing.includes(id)) };
  });
}

/** What stands under the second heading of `kafka-reassign-partitions --generate`; the first shows how things are. */
function proposalIn(text: string): string | undefined {
  return /^Current partition replica assignment$.*^Proposed partition reassignment configuration$(.*)/ms.exec(
    text,
  )?.[1];
}

function isEntry(entry: unknown): entry is Entry {
  const { topic, partition, replicas, removing = [] } = (entry ?? {}) as Partial<Record<keyof Entry, unknown>>;
  const areIds = (list: unknown) => Array.isArray(list) && list.every(Number.isInteger);
  return typeof topic === 'string' && Number.isInteger(partition) && areIds(replicas) && areIds(removing);
}
