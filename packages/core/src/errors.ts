// The error codes of the Kafka protocol, with their names, whether they are retriable, and a description for users.

/** name: [code, retriable, meaning] */
const table = {
  UNKNOWN_SERVER_ERROR: [-1, false, 'the server hit an unexpected error, which its log describes'],
  NONE: [0, false, 'no error'],
  OFFSET_OUT_OF_RANGE: [1, false, "the offset is outside the range of the partition's log"],
  CORRUPT_MESSAGE: [2, true, 'the record batch fails its checksum or is malformed'],
  UNKNOWN_TOPIC_OR_PARTITION: [3, true, 'the topic or partition is unknown to this broker'],
  INVALID_FETCH_SIZE: [4, false, 'the requested fetch size is invalid'],
  LEADER_NOT_AVAILABLE: [5, true, 'the partition currently has no leader'],
  NOT_LEADER_OR_FOLLOWER: [6, true, 'this broker is not the leader or not a replica of the partition'],
  REQUEST_TIMED_OUT: [7, true, 'the request timed out'],
  BROKER_NOT_AVAILABLE: [8, false, 'the broker is not available'],
  REPLICA_NOT_AVAILABLE: [9, true, 'the replica is not available on this broker'],
  MESSAGE_TOO_LARGE: [10, false, "the record batch exceeds the topic's size limit (max.message.bytes)"],
  STALE_CONTROLLER_EPOCH: [11, false, 'a newer controller has been elected'],
  OFFSET_METADATA_TOO_LARGE: [12, false, 'the metadata of the committed offset is too long'],
  NETWORK_EXCEPTION: [13, true, 'the connection was lost before the server responded'],
  COORDINATOR_LOAD_IN_PROGRESS: [14, true, 'the coordinator is still loading its state'],
  COORDINATOR_NOT_AVAILABLE: [15, true, 'the coordinator is not available'],
  NOT_COORDINATOR: [16, true, 'this broker is not the coordinator'],
  INVALID_TOPIC_EXCEPTION: [17, false, 'the topic name is invalid'],
  RECORD_LIST_TOO_LARGE: [18, false, 'the batch is larger than a log segment'],
  NOT_ENOUGH_REPLICAS: [19, true, 'fewer replicas are in sync than min.insync.replicas requires; nothing was written'],
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: [
    20,
    true,
    'the records were written, but to fewer in-sync replicas than min.insync.replicas requires',
  ],
  INVALID_REQUIRED_ACKS: [21, false, 'acks must be 0, 1 or -1'],
  ILLEGAL_GENERATION: [22, false, "the member's generation is not the group's current one"],
  INCONSISTENT_GROUP_PROTOCOL: [23, false, "the member's protocols are incompatible with those of the group"],
  INVALID_GROUP_ID: [24, false, 'the group id is missing, empty or longer than 32,767 bytes'],
  UNKNOWN_MEMBER_ID: [25, false, 'the member is unknown to the group coordinator'],
  INVALID_SESSION_TIMEOUT: [26, false, 'the session timeout is outside the range that the broker allows'],
  REBALANCE_IN_PROGRESS: [27, false, 'the group is rebalancing, so the member must rejoin'],
  INVALID_COMMIT_OFFSET_SIZE: [28, false, 'the offset commit is too large'],
  TOPIC_AUTHORIZATION_FAILED: [29, false, 'not authorized to access the topic'],
  GROUP_AUTHORIZATION_FAILED: [30, false, 'not authorized to access the group'],
  CLUSTER_AUTHORIZATION_FAILED: [31, false, 'not authorized for this cluster operation'],
  INVALID_TIMESTAMP: [32, false, 'a record timestamp is outside the range that the topic allows'],
  UNSUPPORTED_SASL_MECHANISM: [33, false, 'the SASL mechanism is not enabled on the broker'],
  ILLEGAL_SASL_STATE: [34, false, 'the request is not valid at this step of SASL authentication'],
  UNSUPPORTED_VERSION: [35, false, 'the server does not support this version of the request'],
  TOPIC_ALREADY_EXISTS: [36, false, 'the topic already exists'],
  INVALID_PARTITIONS: [37, false, 'the number of partitions is invalid'],
  INVALID_REPLICATION_FACTOR: [
    38,
    false,
    'the replication factor is less than 1 or exceeds the number of available brokers',
  ],
  INVALID_REPLICA_ASSIGNMENT: [39, false, 'the replica assignment is invalid'],
  INVALID_CONFIG: [40, false, 'the configuration is invalid'],
  NOT_CONTROLLER: [41, true, 'this node is not the active controller'],
  INVALID_REQUEST: [42, false, 'the request is invalid'],
  UNSUPPORTED_FOR_MESSAGE_FORMAT: [43, false, 'the message format on the broker does not support this'],
  POLICY_VIOLATION: [44, false, 'the request violates a policy of the cluster'],
  OUT_OF_ORDER_SEQUENCE_NUMBER: [45, false, "the sequence number does not follow the producer's previous one"],
  DUPLICATE_SEQUENCE_NUMBER: [46, false, 'the batch is a duplicate of one that was already written'],
  INVALID_PRODUCER_EPOCH: [47, false, 'the producer was fenced by a newer epoch of its id'],
  INVALID_TXN_STATE: [48, false, "the operation is not allowed in the transaction's current state"],
  INVALID_PRODUCER_ID_MAPPING: [49, false, 'the producer id does not belong to this transactional id'],
  INVALID_TRANSACTION_TIMEOUT: [
    50,
    false,
    "the transaction timeout exceeds the broker's limit (transaction.max.timeout.ms)",
  ],
  CONCURRENT_TRANSACTIONS: [51, true, "the producer's previous transaction is still completing"],
  TRANSACTION_COORDINATOR_FENCED: [52, false, 'the transaction coordinator has been replaced'],
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: [53, false, 'not authorized to use the transactional id'],
  SECURITY_DISABLED: [54, false, 'security features are disabled'],
  OPERATION_NOT_ATTEMPTED: [55, false, 'the operation was not attempted because another part of the request failed'],
  KAFKA_STORAGE_ERROR: [56, true, "the replica's disk is full or has failed"],
  LOG_DIR_NOT_FOUND: [57, false, 'the broker has no such log directory'],
  SASL_AUTHENTICATION_FAILED: [58, false, 'authentication failed'],
  UNKNOWN_PRODUCER_ID: [59, false, 'the broker has no state for this producer id'],
  REASSIGNMENT_IN_PROGRESS: [60, false, 'a reassignment of the partition is in progress'],
  DELEGATION_TOKEN_AUTH_DISABLED: [61, false, 'delegation tokens are disabled'],
  DELEGATION_TOKEN_NOT_FOUND: [62, false, 'the delegation token does not exist'],
  DELEGATION_TOKEN_OWNER_MISMATCH: [63, false, 'the delegation token belongs to another principal'],
  DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: [64, false, 'delegation token requests need a secure, non-token connection'],
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: [65, false, 'not authorized to access the delegation token'],
  DELEGATION_TOKEN_EXPIRED: [66, false, 'the delegation token has expired'],
  INVALID_PRINCIPAL_TYPE: [67, false, 'the principal type is not supported'],
  NON_EMPTY_GROUP: [68, false, 'the group still has members'],
  GROUP_ID_NOT_FOUND: [69, false, 'the group does not exist'],
  FETCH_SESSION_ID_NOT_FOUND: [70, true, 'the fetch session is unknown to the broker'],
  INVALID_FETCH_SESSION_EPOCH: [71, true, 'the fetch session epoch is not the expected one'],
  LISTENER_NOT_FOUND: [72, true, 'the leader has no listener with the name of the one that received this request'],
  TOPIC_DELETION_DISABLED: [73, false, 'topic deletion is disabled (delete.topic.enable)'],
  FENCED_LEADER_EPOCH: [74, true, "the leader epoch is older than the broker's"],
  UNKNOWN_LEADER_EPOCH: [75, true, "the leader epoch is newer than the broker's"],
  UNSUPPORTED_COMPRESSION_TYPE: [76, false, 'the compression type is not supported'],
  STALE_BROKER_EPOCH: [77, false, 'a newer incarnation of this broker has registered'],
  OFFSET_NOT_AVAILABLE: [78, true, "the new leader's high watermark has not caught up yet"],
  MEMBER_ID_REQUIRED: [79, false, 'the member must rejoin with its assigned member id'],
  PREFERRED_LEADER_NOT_AVAILABLE: [80, true, 'the preferred leader is not in sync'],
  GROUP_MAX_SIZE_REACHED: [81, false, 'the group is full (group.max.size)'],
  FENCED_INSTANCE_ID: [82, false, 'the member was fenced by another with the same group.instance.id'],
  ELIGIBLE_LEADERS_NOT_AVAILABLE: [83, true, 'no eligible leader is available'],
  ELECTION_NOT_NEEDED: [84, false, 'the partition already has the requested leader'],
  NO_REASSIGNMENT_IN_PROGRESS: [85, false, 'no reassignment of the partition is in progress'],
  GROUP_SUBSCRIBED_TO_TOPIC: [86, false, 'the group still subscribes to the topic'],
  INVALID_RECORD: [87, false, 'a record in the batch failed validation on the broker'],
  UNSTABLE_OFFSET_COMMIT: [88, true, 'a transaction that commits these offsets is still open'],
  THROTTLING_QUOTA_EXCEEDED: [89, true, 'the request was throttled because a quota is exceeded'],
  PRODUCER_FENCED: [
    90,
    false,
    'the producer was fenced by a newer one with the same transactional id, or its transaction was aborted externally',
  ],
  RESOURCE_NOT_FOUND: [91, false, 'the resource does not exist'],
  DUPLICATE_RESOURCE: [92, false, 'the resource already exists or is named twice'],
  UNACCEPTABLE_CREDENTIAL: [93, false, 'the credential does not meet the requirements'],
  INCONSISTENT_VOTER_SET: [94, false, 'the sets of voters differ'],
  INVALID_UPDATE_VERSION: [95, false, 'the update is based on an outdated version of the state'],
  FEATURE_UPDATE_FAILED: [96, false, 'the feature could not be updated'],
  PRINCIPAL_DESERIALIZATION_FAILURE: [97, false, 'the forwarded principal cannot be read'],
  SNAPSHOT_NOT_FOUND: [98, false, 'the snapshot does not exist'],
  POSITION_OUT_OF_RANGE: [99, false, 'the position is not within the snapshot'],
  UNKNOWN_TOPIC_ID: [100, true, 'the topic id is unknown to this broker'],
  DUPLICATE_BROKER_REGISTRATION: [101, false, 'another live broker uses this id'],
  BROKER_ID_NOT_REGISTERED: [102, false, 'no broker is registered with this id'],
  INCONSISTENT_TOPIC_ID: [103, true, 'the topic id does not match that of the log'],
  INCONSISTENT_CLUSTER_ID: [104, false, 'the cluster ids differ'],
  TRANSACTIONAL_ID_NOT_FOUND: [105, false, 'the transactional id does not exist'],
  FETCH_SESSION_TOPIC_ID_ERROR: [106, true, 'the fetch session mixes topic names and ids'],
  INELIGIBLE_REPLICA: [
    107,
    false,
    'a replica in the proposed ISR is fenced, is shutting down or has a stale broker epoch',
  ],
  NEW_LEADER_ELECTED: [108, false, 'the ISR change succeeded and elected a new leader'],
  OFFSET_MOVED_TO_TIERED_STORAGE: [109, false, 'the offset has moved to tiered storage'],
  FENCED_MEMBER_EPOCH: [110, false, 'the member epoch is not the current one'],
  UNRELEASED_INSTANCE_ID: [111, false, 'another member still holds this instance id'],
  UNSUPPORTED_ASSIGNOR: [112, false, 'the assignor is not supported'],
  STALE_MEMBER_EPOCH: [113, false, 'the member epoch is outdated'],
  MISMATCHED_ENDPOINT_TYPE: [114, false, 'the request was sent to the wrong kind of endpoint'],
  UNSUPPORTED_ENDPOINT_TYPE: [115, false, 'this kind of endpoint is not supported'],
  UNKNOWN_CONTROLLER_ID: [116, false, 'the controller id is unknown'],
  UNKNOWN_SUBSCRIPTION_ID: [117, false, 'the telemetry subscription is outdated'],
  TELEMETRY_TOO_LARGE: [118, false, 'the telemetry data exceeds the size limit'],
  INVALID_REGISTRATION: [119, false, 'the controller considers the registration invalid'],
  TRANSACTION_ABORTABLE: [120, false, 'the transaction must be aborted'],
  INVALID_RECORD_STATE: [121, false, "the operation is not allowed in the record's current state"],
  SHARE_SESSION_NOT_FOUND: [122, true, 'the share session is unknown to the broker'],
  INVALID_SHARE_SESSION_EPOCH: [123, true, 'the share session epoch is not the expected one'],
  FENCED_STATE_EPOCH: [124, false, 'the share coordinator has a newer state epoch'],
  INVALID_VOTER_KEY: [125, false, 'the voter key does not match the receiving node'],
  DUPLICATE_VOTER: [126, false, 'the node is already a voter'],
  VOTER_NOT_FOUND: [127, false, 'the node is not a voter'],
  INVALID_REGULAR_EXPRESSION: [128, false, 'the regular expression is not valid'],
  REBOOTSTRAP_REQUIRED: [129, false, 'the client must reconnect to its bootstrap servers'],
  STREAMS_INVALID_TOPOLOGY: [130, false, 'the topology is not valid'],
  STREAMS_INVALID_TOPOLOGY_EPOCH: [131, false, 'the topology epoch is not valid'],
  STREAMS_TOPOLOGY_FENCED: [132, false, 'the topology epoch is outdated'],
  SHARE_SESSION_LIMIT_REACHED: [133, true, 'too many share sessions'],
  GROUP_DELETION_FAILED: [134, false, 'the group could not be deleted'],
  STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED: [135, false, 'the topology description could not be updated'],
  CONTROLLER_ID_NOT_REGISTERED: [136, false, 'no controller is registered with this id'],
} as const satisfies Record<string, readonly [code: number, retriable: boolean, meaning: string]>;

/** Kafka's name for an error. */
export type ErrorName = keyof typeof table;
/** Kafka's number for an error. */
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

const RECORD_ERRORS: readonly ErrorName[] = [
  'MESSAGE_TOO_LARGE',
  'RECORD_LIST_TOO_LARGE',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
  'INVALID_REQUEST',
];

/** Whether a send has failed because of its own record, so that other records can still be written. */
export function isRecordError({ error }: Pick<MoldauError, 'error'>): boolean {
  return RECORD_ERRORS.includes(error);
}

/**
 * An error with a Kafka error code. Its message names the failed operation, the cause and, if there is one, the remedy.
 */
export class MoldauError extends Error {
  /** Always `MoldauError`. The field `error` says which error it is. */
  override readonly name = 'MoldauError';
  /** Kafka's name for the error, such as `UNKNOWN_TOPIC_OR_PARTITION`. */
  readonly error: ErrorName;
  /** Kafka's number for the error. */
  readonly code: ErrorCode;
  /** Whether the same call may succeed later. */
  readonly retriable: boolean;
  /** The remedy, such as a setting to change or a command to run. */
  readonly hint: string | undefined;
  readonly #what: string;
  readonly #detail: string | undefined;

  /**
   * `detail` is the message of the broker or the operating system. `isLocal` means that no broker was involved and
   * `what` is the whole cause, so the message omits the description of the error code.
   * @internal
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

/** The INVALID_CONFIG of an option or a setting, with its remedy. */
export function invalidConfig(what: string, hint: string): MoldauError {
  return new MoldauError('INVALID_CONFIG', what, { hint });
}

/** The INVALID_REQUEST of a call that a client rejects before it sends anything. */
export function invalidCall(what: string, options: { hint?: string; cause?: unknown } = {}): MoldauError {
  return new MoldauError('INVALID_REQUEST', what, { ...options, isLocal: true });
}
