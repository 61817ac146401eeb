// This folder defines the JSON of `api/v1` and of the CLI's `--json`. The browser imports these files, so they import
// nothing from other folders. Times are milliseconds since 1970, rates are per second, and unknown values are null.

/** Why an operation failed. The CLI prints the non-empty texts joined by `; `. */
export interface Failure {
  /** A Kafka error name such as `TOPIC_ALREADY_EXISTS`, or a code of this API such as `NO_SESSION`. */
  readonly code: string;
  readonly what: string;
  readonly why: string;
  readonly do: string;
}

/** The body of every response with status 400 or higher. */
export interface ErrorResponse {
  readonly error: Failure;
}

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** One partition's result in a response about many partitions. The response status is 200 even if it has an error. */
export interface PartitionResult extends TopicPartition {
  readonly error?: Failure;
}

/** A list of more than 20,000 rows is paged. Pass `next` as `after` to get the next page. */
export interface Paged {
  readonly next?: string;
}
