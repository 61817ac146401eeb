import { defineApi } from '../api.ts';
import { bool, int16, int32, int64, string } from '../schema.ts';

/** Commits or aborts a transaction. From version 5, the response has the epoch for the next one (KIP-890). */
export const endTxn = defineApi({
  key: 26,
  name: 'EndTxn',
  versions: [0, 5],
  flexibleFrom: 3,
  request: {
    transactionalId: string(),
    producerId: int64(),
    producerEpoch: int16(),
    committed: bool(),
  },
  response: {
    throttleTimeMs: int32(),
    errorCode: int16(),
    producerId: int64({ from: 5, default: -1, ignorable: true }),
    producerEpoch: int16({ from: 5, default: -1, ignorable: true }),
  },
});
