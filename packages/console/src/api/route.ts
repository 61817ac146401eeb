import type { Cluster } from '@moldau/client';
import type { Operation } from '@moldau/operations';
import type { ConsoleNode } from '../console-node.ts';
import type { ConsoleUser } from '../console-user.ts';

export type HttpMethod = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** What a route or view needs to read the cluster on a user's behalf. */
export interface UserContext {
  readonly node: ConsoleNode;
  readonly user: ConsoleUser;
  /** The SDK, connected as the user, so that brokers authorize each of its requests. */
  readonly cluster: Cluster;
}

/** A request that has passed the host and CSRF checks. */
export interface RequestContext extends UserContext {
  /** The value of each `:name` in the route's path. */
  readonly params: Readonly<Record<string, string>>;
  readonly query: URLSearchParams;
  readonly body: Buffer;
  /** Aborts when the response has been sent, the client disconnects, or the session ends. */
  readonly signal: AbortSignal;
}

/** A row of the table in `routes.ts`. */
export interface Route {
  readonly method: HttpMethod;
  /** Relative to `api/v1/`, such as `topics/:topic/offsets`. */
  readonly path: string;
  /**
   * The permission to check before the handler runs: an operation on the cluster, or on the path's `:topic` or
   * `:group`. With `own`, the handler does its own check. Brokers still authorize every SDK request.
   */
  readonly needs: readonly [Operation, 'cluster' | 'topic' | 'group'] | 'own';
  /** Marks a route that is not a GET but is allowed in a read-only console. */
  readonly changesNothing?: true;
  /** The body contains records, so it may be as large as `message.max.bytes`. */
  readonly takesRecords?: true;
  /** Returns a JSON value or a StreamedBody. Throws an HttpError or a MoldauError. */
  handle(context: RequestContext): unknown;
}
