import { defineApi } from '../api.ts';
import { int16, int32, string } from '../schema.ts';

/** Removes the registration of a controller. */
export const unregisterController = defineApi({
  key: 94,
  name: 'UnregisterController',
  versions: [0, 0],
  flexibleFrom: 0,
  request: { controllerId: int32() },
  response: { throttleTimeMs: int32(), errorCode: int16(), errorMessage: string({ nullable: true }) },
});
