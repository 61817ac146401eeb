import { defineApi } from '../api.ts';
import { array, int8, int16, int32, string } from '../schema.ts';

/** Lists the resources that have configs, by type. Version 0 supports only client metrics. */
export const listConfigResources = defineApi({
  key: 74,
  name: 'ListConfigResources',
  versions: [0, 1],
  flexibleFrom: 0,
  request: {
    resourceTypes: array(int8(), { from: 1 }),
  },
  response: {
    throttleTimeMs: int32(),
    errorCode: int16(),
    configResources: array({ resourceName: string(), resourceType: int8({ from: 1, default: 16, ignorable: true }) }),
  },
});
