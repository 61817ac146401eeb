import { defineApi } from '../api.ts';
import { array, bool, int16, int32, int64, string } from '../schema.ts';

/**
 * Lists the APIs and versions that the broker supports. It is the first request on a connection. The response header is
 * always version 0, so that a client can parse the response to a version that the broker does not support. Version 3
 * adds features (KIP-584).
 */
export const apiVersions = defineApi({
  key: 18,
  name: 'ApiVersions',
  versions: [0, 5],
  flexibleFrom: 3,
  request: {
    clientSoftwareName: string({ from: 3, ignorable: true }),
    clientSoftwareVersion: string({ from: 3, ignorable: true }),
    clusterId: string({ from: 5, nullable: true, default: null, ignorable: true }),
    nodeId: int32({ from: 5, default: -1, ignorable: true }),
  },
  response: {
    errorCode: int16(),
    apiKeys: array({ apiKey: int16(), minVersion: int16(), maxVersion: int16() }),
    throttleTimeMs: int32({ from: 1, ignorable: true }),
    supportedFeatures: array(
      { name: string(), minVersion: int16(), maxVersion: int16() },
      { from: 3, ignorable: true, tag: 0 },
    ),
    finalizedFeaturesEpoch: int64({ from: 3, default: -1, ignorable: true, tag: 1 }),
    finalizedFeatures: array(
      { name: string(), maxVersionLevel: int16(), minVersionLevel: int16() },
      { from: 3, ignorable: true, tag: 2 },
    ),
    zkMigrationReady: bool({ from: 3, default: false, ignorable: true, tag: 3 }),
  },
});
