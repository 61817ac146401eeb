import { defineApi } from '../api.ts';
import { array, bool, int16, int32, int64, string } from '../schema.ts';

/** Describes a broker's log directories, with each replica's size and lag. Null `topics` requests all topics. */
export const describeLogDirs = defineApi({
  key: 35,
  name: 'DescribeLogDirs',
  versions: [1, 5],
  flexibleFrom: 2,
  request: {
    topics: array({ topic: string(), partitions: array(int32()) }, { nullable: true }),
  },
  response: {
    throttleTimeMs: int32(),
    errorCode: int16({ from: 3, ignorable: true }),
    results: array({
      errorCode: int16(),
      logDir: string(),
      topics: array({
        name: string(),
        partitions: array({ partitionIndex: int32(), partitionSize: int64(), offsetLag: int64(), isFutureKey: bool() }),
      }),
      totalBytes: int64({ from: 4, default: -1, ignorable: true }),
      usableBytes: int64({ from: 4, default: -1, ignorable: true }),
      isCordoned: bool({ from: 5, default: false, ignorable: true }),
    }),
  },
});
