/** Kafka's operations. In a console that is read-only, only those that change nothing are ever allowed. */
export type Operation =
  | 'read'
  | 'write'
  | 'create'
  | 'delete'
  | 'alter'
  | 'describe'
  | 'describeConfigs'
  | 'alterConfigs';

/** `GET session`, `POST session`. Without one the answer is a `NoSession` with status 401. */
export interface Session {
  readonly principal: string;
  /** `login`: the cluster has logins, and `console.access` opens nothing. */
  readonly access: 'local' | 'token' | 'open' | 'login';
  readonly readOnly: boolean;
  /** The one that answers. */
  readonly node: number;
  readonly version: string;
  /** Nodes can be killed, paused and cut off from here. */
  readonly faults: boolean;
  /** The cluster has an authoriser. */
  readonly authorizer: boolean;
  /** On the cluster. Without `describe` there are no overview, brokers, moves, events and connections. */
  readonly allowed: readonly Operation[];
  /** On one topic or group at least, whether it exists or not. */
  readonly allowedOnSome: { readonly topic: readonly Operation[]; readonly group: readonly Operation[] };
  /** `schema.registry.url` is set. */
  readonly schemaRegistry: boolean;
}

/** `access` says what to ask the visitor for: `login` a name and a password, all others the link with the token. */
export interface NoSession {
  readonly error: { readonly code: string; readonly what: string; readonly why: string; readonly do: string };
  readonly access: Session['access'];
}

/** `POST session`. With logins `token` is one for OAUTHBEARER. */
export type NewSession = { readonly token: string } | { readonly username: string; readonly password: string };
