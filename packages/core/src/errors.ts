// The error codes of the Kafka protocol, with their names, whether they are retriable, and a description for users.

/** name: [code, retriable, meaning] */
const table = {
  UNKNOWN_SERVER_ERROR: [-1, false, 'the server failed in a way it did not expect; its log says more'],
  NONE: [0, false, 'no error'],
  OFFSET_OUT_OF_RANGE: [1, false, 'the offset is not within the log of this partition'],
  CORRUPT_MESSAGE: [2, true, 'the record batch fails its checksum or is malformed'],
  UNKNOWN_TOPIC_OR_PARTITION: [3, true, 'this broker knows no such topic or partition'],
  INVALID_FETCH_SIZE: [4, false, 'the requested fetch size is invalid'],
  LEADER_NOT_AVAILABLE: [5, true, 'the partition has no leader at the moment'],
  NOT_LEADER_OR_FOLLOWER: [6, true, 'this broker is not the leader, or no replica, of the partition'],
  REQUEST_TIMED_OUT: [7, true, 'the request was not finished within its time'],
  BROKER_NOT_AVAILABLE: [8, false, 'the broker is not available'],
  REPLICA_NOT_AVAILABLE: [9, true, 'the replica is not available on this broker'],
  MESSAGE_TOO_LARGE: [10, false, 'the record batch is larger than the topic takes (max.message.bytes)'],
  STALE_CONTROLLER_EPOCH: [11, false, 'the controller moved on to another broker'],
  OFFSET_METADATA_TOO_LARGE: [12, false, 'the metadata of the committed offset is too long'],
  NETWORK_EXCEPTION: [13, true, 'the server went away before it answered'],
  COORDINATOR_LOAD_IN_PROGRESS: [14, true, 'the coordinator is still loading'],
  COORDINATOR_NOT_AVAILABLE: [15, true, 'the coordinator is not available'],
  NOT_COORDINATOR: [16, true, 'this broker is not the coordinator'],
  INVALID_TOPIC_EXCEPTION: [17, false, 'the topic name is not allowed'],
  RECORD_LIST_TOO_LARGE: [18, false, 'the batch is larger than a log segment'],
  NOT_ENOUGH_REPLICAS: [19, true, 'fewer replicas are in sync than min.insync.replicas asks for; nothing was written'],
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: [20, true, 'written, but fewer replicas than min.insync.replicas have it'],
  INVALID_REQUIRED_ACKS: [21, false, 'acks must be 0, 1 or -1'],
  ILLEGAL_GENERATION: [22, false, 'the generation of the group is not the current one'],
  INCONSISTENT_GROUP_PROTOCOL: [23, false, "the member's protocols fit no other member's"],
  INVALID_GROUP_ID: [24, false, 'the group id is missing, empty or longer than 32,767 bytes'],
  UNKNOWN_MEMBER_ID: [25, false, 'the coordinator knows no such member'],
  INVALID_SESSION_TIMEOUT: [26, false, 'the session timeout is outside what the broker allows'],
  REBALANCE_IN_PROGRESS: [27, false, 'the group is rebalancing; join again'],
  INVALID_COMMIT_OFFSET_SIZE: [28, false, 'the commit is too large'],
  TOPIC_AUTHORIZATION_FAILED: [29, false, 'not authorised for the topic'],
  GROUP_AUTHORIZATION_FAILED: [30, false, 'not authorised for the group'],
  CLUSTER_AUTHORIZATION_FAILED: [31, false, 'not authorised for the cluster'],
  INVALID_TIMESTAMP: [32, false, 'a timestamp is outside what the topic allows'],
  UNSUPPORTED_SASL_MECHANISM: [33, false, 'the broker does not offer this SASL mechanism'],
  ILLEGAL_SASL_STATE: [34, false, 'the request does not fit the state of the login'],
  UNSUPPORTED_VERSION: [35, false, 'the server does not speak this version of the request'],
  TOPIC_ALREADY_EXISTS: [36, false, 'a topic of this name exists'],
  INVALID_PARTITIONS: [37, false, 'the number of partitions is not allowed'],
  INVALID_REPLICATION_FACTOR: [38, false, 'the replication factor is below 1 or above the number of usable brokers'],
  INVALID_REPLICA_ASSIGNMENT: [39, false, 'the replica assignment is not allowed'],
  INVALID_CONFIG: [40, false, 'the configuration is not allowed'],
  NOT_CONTROLLER: [41, true, 'this node is not the active controller'],
  INVALID_REQUEST: [42, false, 'the request contradicts itself or the protocol'],
  UNSUPPORTED_FOR_MESSAGE_FORMAT: [43, false, 'the message format on the broker does not support this'],
  POLICY_VIOLATION: [44, false, 'a policy of the cluster forbids this'],
  OUT_OF_ORDER_SEQUENCE_NUMBER: [45, false, "the sequence number is not the one that follows the producer's last"],
  DUPLICATE_SEQUENCE_NUMBER: [46, false, 'the batch was written before'],
  INVALID_PRODUCER_EPOCH: [47, false, 'a newer producer with this id has taken over'],
  INVALID_TXN_STATE: [48, false, 'the transaction is not in a state that allows this'],
  INVALID_PRODUCER_ID_MAPPING: [49, false, 'the producer id does not belong to this transactional id'],
  INVALID_TRANSACTION_TIMEOUT: [50, false, 'the transaction timeout is above what the broker allows'],
  CONCURRENT_TRANSACTIONS: [51, true, 'the former transaction of this producer is still completing'],
  TRANSACTION_COORDINATOR_FENCED: [52, false, 'the transaction coordinator has been replaced'],
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: [53, false, 'not authorised for the transactional id'],
  SECURITY_DISABLED: [54, false, 'security features are disabled'],
  OPERATION_NOT_ATTEMPTED: [55, false, 'not attempted because another part of the request failed'],
  KAFKA_STORAGE_ERROR: [56, true, 'the disk of this replica takes no records'],
  LOG_DIR_NOT_FOUND: [57, false, 'the broker has no such log directory'],
  SASL_AUTHENTICATION_FAILED: [58, false, 'the login was refused'],
  UNKNOWN_PRODUCER_ID: [59, false, 'the broker remembers nothing of this producer'],
  REASSIGNMENT_IN_PROGRESS: [60, false, 'the partition is being moved'],
  DELEGATION_TOKEN_AUTH_DISABLED: [61, false, 'delegation tokens are disabled'],
  DELEGATION_TOKEN_NOT_FOUND: [62, false, 'no such delegation token'],
  DELEGATION_TOKEN_OWNER_MISMATCH: [63, false, 'the delegation token belongs to somebody else'],
  DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: [64, false, 'delegation token requests need a secure, non-token connection'],
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: [65, false, 'not authorised for the delegation token'],
  DELEGATION_TOKEN_EXPIRED: [66, false, 'the delegation token has expired'],
  INVALID_PRINCIPAL_TYPE: [67, false, 'the principal type is not supported'],
  NON_EMPTY_GROUP: [68, false, 'the group still has members'],
  GROUP_ID_NOT_FOUND: [69, false, 'no such group'],
  FETCH_SESSION_ID_NOT_FOUND: [70, true, 'the broker no longer knows the fetch session'],
  INVALID_FETCH_SESSION_EPOCH: [71, true, 'the epoch of the fetch session is not the next one'],
  LISTENER_NOT_FOUND: [72, true, 'the leader has no listener of the name this request came in by'],
  TOPIC_DELETION_DISABLED: [73, false, 'topics cannot be deleted here (delete.topic.enable)'],
  FENCED_LEADER_EPOCH: [74, true, "the leader epoch is older than the broker's"],
  UNKNOWN_LEADER_EPOCH: [75, true, "the leader epoch is newer than the broker's"],
  UNSUPPORTED_COMPRESSION_TYPE: [76, false, 'the compression used is not supported here'],
  STALE_BROKER_EPOCH: [77, false, 'a newer incarnation of this broker has registered'],
  OFFSET_NOT_AVAILABLE: [78, true, 'the leader cannot tell the offset yet'],
  MEMBER_ID_REQUIRED: [79, false, 'join again with the member id given'],
  PREFERRED_LEADER_NOT_AVAILABLE: [80, true, 'the preferred leader is not in sync'],
  GROUP_MAX_SIZE_REACHED: [81, false, 'the group is full (group.max.size)'],
  FENCED_INSTANCE_ID: [82, false, 'another member took over this group.instance.id'],
  ELIGIBLE_LEADERS_NOT_AVAILABLE: [83, true, 'no eligible leader is available'],
  ELECTION_NOT_NEEDED: [84, false, 'the partition already has the leader asked for'],
  NO_REASSIGNMENT_IN_PROGRESS: [85, false, 'the partition is not being moved'],
  GROUP_SUBSCRIBED_TO_TOPIC: [86, false, 'the group still subscribes to the topic'],
  INVALID_RECORD: [87, false, 'the broker refused a record of the batch'],
  UNSTABLE_OFFSET_COMMIT: [88, true, 'a transaction that commits these offsets is still open'],
  THROTTLING_QUOTA_EXCEEDED: [89, true, 'the quota is used up for the moment'],
  PRODUCER_FENCED: [
    90,
    false,
    'a newer producer with this transactional id has taken over, or its transaction was aborted from outside',
  ],
  RESOURCE_NOT_FOUND: [91, false, 'no such resource'],
  DUPLICATE_RESOURCE: [92, false, 'the resource exists'],
  UNACCEPTABLE_CREDENTIAL: [93, false, 'the credential does not meet the requirements'],
  INCONSISTENT_VOTER_SET: [94, false, 'the sets of voters differ'],
  INVALID_UPDATE_VERSION: [95, false, 'the update was made on an outdated state'],
  FEATURE_UPDATE_FAILED: [96, false, 'the feature could not be updated'],
  PRINCIPAL_DESERIALIZATION_FAILURE: [97, false, 'the forwarded principal cannot be read'],
  SNAPSHOT_NOT_FOUND: [98, false, 'no such snapshot'],
  POSITION_OUT_OF_RANGE: [99, false, 'the position is not within the snapshot'],
  UNKNOWN_TOPIC_ID: [100, true, 'this broker knows no topic of this id'],
  DUPLICATE_BROKER_REGISTRATION: [101, false, 'another live broker uses this id'],
  BROKER_ID_NOT_REGISTERED: [102, false, 'no broker of this id is registered'],
  INCONSISTENT_TOPIC_ID: [103, true, 'the topic id is not the one in the log'],
  INCONSISTENT_CLUSTER_ID: [104, false, 'the cluster ids differ'],
  TRANSACTIONAL_ID_NOT_FOUND: [105, false, 'no such transactional id'],
  FETCH_SESSION_TOPIC_ID_ERROR: [106, true, 'the fetch session mixes topic names and ids'],
  INELIGIBLE_REPLICA: [107, false, 'a replica of the new ISR is fenced, shutting down or of an older incarnation'],
  NEW_LEADER_ELECTED: [108, false, 'the change was made and elected another leader'],
  OFFSET_MOVED_TO_TIERED_STORAGE: [109, false, 'the offset lies in remote storage'],
  FENCED_MEMBER_EPOCH: [110, false, 'the member epoch is not the current one'],
  UNRELEASED_INSTANCE_ID: [111, false, 'another member still holds this instance id'],
  UNSUPPORTED_ASSIGNOR: [112, false, 'the assignor is not supported'],
  STALE_MEMBER_EPOCH: [113, false, 'the member epoch is outdated'],
  MISMATCHED_ENDPOINT_TYPE: [114, false, 'the request was sent to the wrong kind of endpoint'],
  UNSUPPORTED_ENDPOINT_TYPE: [115, false, 'this kind of endpoint is not supported'],
  UNKNOWN_CONTROLLER_ID: [116, false, 'no such controller'],
  UNKNOWN_SUBSCRIPTION_ID: [117, false, 'the telemetry subscription is outdated'],
  TELEMETRY_TOO_LARGE: [118, false, 'the telemetry is larger than allowed'],
  INVALID_REGISTRATION: [119, false, 'the registration is not allowed'],
  TRANSACTION_ABORTABLE: [120, false, 'the transaction must be aborted'],
  INVALID_RECORD_STATE: [121, false, 'the record is not in a state that allows this'],
  SHARE_SESSION_NOT_FOUND: [122, true, 'the broker no longer knows the share session'],
  INVALID_SHARE_SESSION_EPOCH: [123, true, 'the epoch of the share session is not the next one'],
  FENCED_STATE_EPOCH: [124, false, 'the share coordinator has a newer state epoch'],
  INVALID_VOTER_KEY: [125, false, 'the voter key does not fit the receiver'],
  DUPLICATE_VOTER: [126, false, 'the voter is in the set already'],
  VOTER_NOT_FOUND: [127, false, 'no such voter'],
  INVALID_REGULAR_EXPRESSION: [128, false, 'the regular expression is not valid'],
  REBOOTSTRAP_REQUIRED: [129, false, 'start again from the bootstrap servers'],
  STREAMS_INVALID_TOPOLOGY: [130, false, 'the topology is not valid'],
  STREAMS_INVALID_TOPOLOGY_EPOCH: [131, false, 'the topology epoch is not valid'],
  STREAMS_TOPOLOGY_FENCED: [132, false, 'the topology epoch is outdated'],
  SHARE_SESSION_LIMIT_REACHED: [133, true, 'too many share sessions'],
  GROUP_DELETION_FAILED: [134, false, 'the group could not be deleted'],
  STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED: [135, false, 'the topology description could not be updated'],
  CONTROLLER_ID_NOT_REGISTERED: [136, false, 'no controller of this id is registered'],
} as const satisfies Record<string, readonly [code: number, retriable: boolean, meaning: string]>;

export type ErrorName = keyof typeof table;
export type ErrorCode = (typeof table)[ErrorName][0];

export interface ErrorInfo {
  readonly name: ErrorName;
  readonly code: ErrorCode;
  /** Whether the same request may succeed later. */
  readonly retriable: boolean;
  readonly meaning: string;
}

/** Code by name: `Errors.NOT_ENOUGH_REPLICAS`. */
export const Errors = Object.fromEntries(Object.entries(table).map(([name, [code]]) => [name, code])) as {
  readonly [Name in ErrorName]: (typeof table)[Name][0];
};

const byCode = new Map<number, ErrorInfo>(
  Object.entries(table).map(([name, [code, retriable, meaning]]) => [
    code,
    { name: name as ErrorName, code, retriable, meaning },
  ]),
);

/** An unknown code is reported as UNKNOWN_SERVER_ERROR, with its number in the description. */
export function errorInfo(code: number): ErrorInfo {
  const known = byCode.get(code);
  if (known !== undefined) return known;
  return { name: 'UNKNOWN_SERVER_ERROR', code: -1, retriable: false, meaning: `unknown error code ${code}` };
}

/**
 * An error with a Kafka error code. Its message names the failed operation, the cause and, if there is one, the remedy.
 */
export class MoldauError extends Error {
  override readonly name = 'MoldauError';
  readonly error: ErrorName;
  readonly code: ErrorCode;
  readonly retriable: boolean;
  /** The remedy, such as a setting to change or a command to run. */
  readonly hint: string | undefined;
  readonly #what: string;
  readonly #detail: string | undefined;

  /**
   * `detail` is the message of the broker or the operating system. `isLocal` means that no broker was involved and
   * `what` is the whole cause, so the message omits the description of the error code.
   */
  constructor(
    error: ErrorName,
    what: string,
    options: { hint?: string; cause?: unknown; detail?: string | undefined; isLocal?: boolean } = {},
  ) {
    const [code, retriable, meaning] = table[error];
    const hint = options.hint === undefined ? '' : `; ${options.hint}`;
    const detail = options.detail === undefined ? '' : ` (${options.detail})`;
    super(
      `${what}${detail}${options.isLocal ? '' : `: ${meaning}`} (${error})${hint}`,
      options.cause === undefined ? undefined : { cause: options.cause },
    );
    this.error = error;
    this.code = code;
    this.retriable = retriable;
    this.hint = options.hint;
    this.#what = what;
    this.#detail = options.detail;
  }

  /** Returns the parts of the message, for callers that format it differently. */
  parts(): { readonly what: string; readonly detail: string | undefined; readonly meaning: string } {
    return { what: this.#what, detail: this.#detail, meaning: table[this.error][2] };
  }
}

/** The INVALID_REQUEST of a call that a client rejects before it sends anything. */
export function invalidCall(what: string, options: { hint?: string; cause?: unknown } = {}): MoldauError {
  return new MoldauError('INVALID_REQUEST', what, { ...options, isLocal: true });
}
