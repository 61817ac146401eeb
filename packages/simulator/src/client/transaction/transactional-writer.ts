/** `unknown` means that the producer can never learn the result. */
export type Outcome = 'committed' | 'aborted' | 'unknown';

export interface Result {
  readonly partition: number;
  readonly value: Buffer;
}

/** The operations of one transaction. */
export interface Parts {
  /** Resolves when all records are acknowledged. */
  send(results: readonly Result[]): Promise<void>;
  /** Commits the offset of the producer's group. It must be called last. */
  commitOffset(offset: number): Promise<void>;
}

/** A producer with one transactional id, using either version of the transaction protocol. */
export interface TransactionalWriter {
  /** Whether another producer has taken over the transactional id. */
  readonly isFenced: boolean;
  /** The error of the last failed transaction. */
  readonly lastError: string | undefined;
  /** Runs `work` in a transaction, which is aborted if `work` throws. */
  transact(work: (parts: Parts) => Promise<void>): Promise<Outcome>;
}

export interface WriterOptions {
  readonly brokers: readonly string[];
  readonly transactionalId: string;
  /** The group in which the producer commits its input position. */
  readonly group: string;
  /** The transaction timeout. */
  readonly timeoutMs: number;
}
