// The files of this folder are the JSON of `api/v1`, and of the command line's `--json`. The browser imports them too, so they
// import nothing from elsewhere. Times are ms since 1970, rates count a second, and what is not known is null.

/** Why something was not done. The texts that are not empty, joined by `; `, are the line that the command line prints. */
export interface Failure {
  /** Kafka's name of the error, as `TOPIC_ALREADY_EXISTS`, or one of the API's own, as `NO_SESSION`. */
  readonly code: string;
  readonly what: string;
  readonly why: string;
  readonly do: string;
}

/** The body of every answer from status 400 on. */
export interface ErrorResponse {
  readonly error: Failure;
}

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Of a request about many partitions, which answers 200. */
export interface PartitionResult extends TopicPartition {
  readonly error?: Failure;
}

/** A list of more than 20,000 rows ends with the name to give as `after`. */
export interface Paged {
  readonly next?: string;
}
