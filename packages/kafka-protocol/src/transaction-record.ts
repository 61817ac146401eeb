import { CoordinatorRecords, type RecordOf, recordKind } from './coordinator-record.ts';
import { array, int8, int16, int32, int64, string } from './schema.ts';

/** The records of `__transaction_state`. Type IDs and fields match Kafka's, so that Kafka's tools can read the log. */
export const transactionRecordTable = {
  TransactionLog: recordKind({
    id: 0,
    version: 1,
    flexibleFrom: 1,
    key: { transactionalId: string() },
    value: {
      producerId: int64(),
      /** The previous producer ID, if the last epoch bump changed the ID. */
      previousProducerId: int64({ from: 1, default: -1, tag: 0 }),
      /** The producer ID to use after this transaction completes, because the current ID has run out of epochs. */
      nextProducerId: int64({ from: 1, default: -1, tag: 1 }),
      producerEpoch: int16(),
      nextProducerEpoch: int16({ from: 1, default: -1, tag: 3 }),
      transactionTimeoutMs: int32(),
      transactionStatus: int8(),
      transactionPartitions: array({ topic: string(), partitionIds: array(int32()) }, { nullable: true }),
      transactionLastUpdateTimestampMs: int64(),
      transactionStartTimestampMs: int64(),
      clientTransactionVersion: int16({ from: 1, default: 0, tag: 2 }),
      /**
       * The epoch before the last bump, or -1 if that producer was fenced. A request with this epoch is treated as a
       * retry. Kafka 4.4 skips this tagged field.
       */
      lastProducerEpoch: int16({ from: 1, default: -1, tag: 4 }),
    },
  }),
};

/** The record of one transactional ID in `__transaction_state`. */
export type TransactionRecord = RecordOf<typeof transactionRecordTable>;

export const transactionRecords = new CoordinatorRecords(transactionRecordTable);
