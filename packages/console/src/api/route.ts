import type { Cluster } from '@moldau/client';
import type { Operation } from '@moldau/operations';
import type { ConsoleNode } from '../console-node.ts';
import type { Visitor } from '../visitor.ts';

export type HttpMethod = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** Who looks at the cluster, and from where. */
export interface Looking {
  readonly node: ConsoleNode;
  readonly visitor: Visitor;
  /** The SDK, connected as the visitor: whatever it asks meets the gate of a broker. */
  readonly cluster: Cluster;
}

/** A request that has passed the guard. */
export interface Asked extends Looking {
  /** What stands in the path for each `:name`. */
  readonly params: Readonly<Record<string, string>>;
  readonly query: URLSearchParams;
  readonly body: Buffer;
  /** Aborts when the answer has left, the visitor has, or its session has ended. */
  readonly signal: AbortSignal;
}

/** A row of the table in `routes.ts`. */
export interface Route {
  readonly method: HttpMethod;
  /** After `api/v1/`, as `topics/:topic/offsets`. */
  readonly path: string;
  /**
   * Checked before anything is looked at: an operation on the cluster, or on the `:topic` or `:group` of the path. `own`: the
   * route has another rule. The gate judges each request of the SDK all the same.
   */
  readonly needs: readonly [Operation, 'cluster' | 'topic' | 'group'] | 'own';
  /** It is no GET, and yet a console that is read-only serves it. */
  readonly changesNothing?: true;
  /** Its body has records, and may be as large as `message.max.bytes`. */
  readonly takesRecords?: true;
  /** JSON, or Pieces. Throws an HttpError or a MoldauError. */
  answer(asked: Asked): unknown;
}
