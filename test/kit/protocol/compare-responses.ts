import type { ApiName } from '@moldau/kafka-protocol';
import {
  capabilities,
  hashOrdered,
  intendedDefaults,
  intendedDifferences,
  servedInPart,
  textFields,
  varyingFields,
} from './varying-fields.ts';

export interface Difference {
  /** The path of the field in the response, such as `topics[0].errorCode`. */
  readonly path: string;
  readonly kafka: unknown;
  readonly moldau: unknown;
}

type Struct = Readonly<Record<string, unknown>>;

/** The config source of a setting that has its default value. */
const DEFAULT_CONFIG = 5;

/** The values by which a field indicates that it has no value. */
const nothing: ReadonlySet<unknown> = new Set([null, undefined, 0, -1, '', 'AAAAAAAAAAAAAAAAAAAAAA']);

/** Returns every difference between two responses. Lists of different lengths count as one difference. */
export function compareResponses(api: ApiName, kafka: unknown, moldau: unknown): Difference[] {
  return differences(api, kafka, moldau, '', '');
}

function differences(api: ApiName, kafka: unknown, moldau: unknown, path: string, field: string): Difference[] {
  if (Object.is(kafka, moldau) || mayDiffer(api, field, kafka, moldau)) return [];
  if (`${api}.${path.replaceAll(/\[\d+\]/g, '')}` in intendedDifferences) return [];
  if (Buffer.isBuffer(kafka) && Buffer.isBuffer(moldau))
    return kafka.equals(moldau) ? [] : [{ path, kafka: kafka.toString('hex'), moldau: moldau.toString('hex') }];
  if (Array.isArray(kafka) && Array.isArray(moldau)) {
    const [ofKafka, ofMoldau] = comparable(api, field, kafka, moldau);
    if (ofKafka.length !== ofMoldau.length) return [{ path, kafka, moldau }];
    return ofKafka.flatMap((item, i) => differences(api, item, ofMoldau[i], `${path}[${i}]`, ''));
  }
  if (!isStruct(kafka) || !isStruct(moldau)) return [{ path, kafka, moldau }];
  const isChosen = String(kafka.name) in intendedDefaults && kafka.configSource === DEFAULT_CONFIG;
  const compared = Object.keys(kafka).filter((name) => !(isChosen && name === 'value'));
  return compared.flatMap((name) =>
    differences(api, kafka[name], moldau[name], path === '' ? name : `${path}.${name}`, name),
  );
}

function mayDiffer(api: ApiName, field: string, kafka: unknown, moldau: unknown): boolean {
  if (textFields.includes(field)) return !nothing.has(kafka) || !nothing.has(moldau);
  const varies = `${api}.${field}` in varyingFields || field in varyingFields;
  return varies && !nothing.has(kafka) && !nothing.has(moldau);
}

function comparable(api: ApiName, field: string, kafka: readonly unknown[], moldau: readonly unknown[]) {
  const order = hashOrdered[`${api}.${field}`];
  const lists = order === undefined ? [kafka, moldau] : [sorted(kafka, order), sorted(moldau, order)];
  const key = capabilities[`${api}.${field}`];
  const keyOf = (entry: unknown) => (key === undefined ? undefined : (entry as Struct)[key]);
  const [ofKafka, ofMoldau] = lists.map((entries) => new Set(entries.map(keyOf)));
  const both = ofKafka!.intersection(ofMoldau!).difference(servedInPart);
  const common = (entries: readonly unknown[]) =>
    key === undefined ? entries : entries.filter((entry) => both.has(keyOf(entry)));
  return [common(lists[0]!), common(lists[1]!)] as const;
}

function sorted(entries: readonly unknown[], names: readonly string[]): readonly unknown[] {
  const textOf = (value: unknown) =>
    Array.isArray(value) ? String(value.map((item) => JSON.stringify(item)).sort()) : String(value).padStart(12);
  const sortKeyOf = (entry: unknown) => names.map((name) => textOf((entry as Struct)[name])).join();
  return entries.toSorted((a, b) => (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1));
}

function isStruct(value: unknown): value is Struct {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !Buffer.isBuffer(value);
}
