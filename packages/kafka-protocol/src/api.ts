import { MessageCodec } from './message-codec.ts';
import type { Fields } from './schema.ts';

/** The request and response codecs of one Kafka API, for all supported versions. */
export interface Api<Request extends Fields = Fields, Response extends Fields = Fields> {
  readonly key: number;
  /** The name that Kafka uses, such as 'CreateTopics'. */
  readonly name: string;
  readonly versions: { readonly min: number; readonly max: number };
  /** The first flexible version, which has compact lengths and tagged fields (KIP-482). Undefined if there is none. */
  readonly flexibleFrom: number | undefined;
  readonly request: MessageCodec<Request>;
  readonly response: MessageCodec<Response>;
}

interface ApiTable<Request extends Fields, Response extends Fields> {
  readonly key: number;
  readonly name: string;
  readonly versions: readonly [min: number, max: number];
  readonly flexibleFrom?: number;
  readonly request: Request;
  readonly response: Response;
}

export function defineApi<Request extends Fields, Response extends Fields>(
  table: ApiTable<Request, Response>,
): Api<Request, Response> {
  const { key, name, flexibleFrom } = table;
  const [min, max] = table.versions;
  return {
    key,
    name,
    versions: { min, max },
    flexibleFrom,
    request: new MessageCodec(table.request, flexibleFrom),
    response: new MessageCodec(table.response, flexibleFrom),
  };
}

export function isFlexible(api: Api, version: number): boolean {
  return api.flexibleFrom !== undefined && version >= api.flexibleFrom;
}
