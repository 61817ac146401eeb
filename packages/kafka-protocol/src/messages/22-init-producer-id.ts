import { defineApi } from '../api.ts';
import { bool, int16, int32, int64, string } from '../schema.ts';

/**
 * Assigns an ID and epoch to an idempotent or transactional producer. Version 3 lets a producer bump its epoch after an
 * error (KIP-360). Version 6, two-phase commit (KIP-939), is unstable in Kafka and must not be advertised.
 */
export const initProducerId = defineApi({
  key: 22,
  name: 'InitProducerId',
  versions: [0, 6],
  flexibleFrom: 2,
  request: {
    transactionalId: string({ nullable: true }),
    transactionTimeoutMs: int32(),
    producerId: int64({ from: 3, default: -1 }),
    producerEpoch: int16({ from: 3, default: -1 }),
    enable2Pc: bool({ from: 6, default: false }),
    keepPreparedTxn: bool({ from: 6, default: false }),
  },
  response: {
    throttleTimeMs: int32({ ignorable: true }),
    errorCode: int16(),
    producerId: int64({ default: -1 }),
    producerEpoch: int16(),
    ongoingTxnProducerId: int64({ from: 6, default: -1 }),
    ongoingTxnProducerEpoch: int16({ from: 6, default: -1 }),
  },
});
