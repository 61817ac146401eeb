import { defineApi } from '../api.ts';
import { array, bool, int8, int16, int32, string } from '../schema.ts';

/** Describes the configs of topics, brokers and groups, with the source and synonyms of each value. */
export const describeConfigs = defineApi({
  key: 32,
  name: 'DescribeConfigs',
  versions: [1, 4],
  flexibleFrom: 4,
  request: {
    resources: array({
      resourceType: int8(),
      resourceName: string(),
      configurationKeys: array(string(), { nullable: true }),
    }),
    includeSynonyms: bool({ default: false }),
    includeDocumentation: bool({ from: 3, default: false }),
  },
  response: {
    throttleTimeMs: int32(),
    results: array({
      errorCode: int16(),
      errorMessage: string({ nullable: true }),
      resourceType: int8(),
      resourceName: string(),
      configs: array({
        name: string(),
        value: string({ nullable: true }),
        readOnly: bool(),
        configSource: int8({ default: -1, ignorable: true }),
        isSensitive: bool(),
        synonyms: array({ name: string(), value: string({ nullable: true }), source: int8() }, { ignorable: true }),
        configType: int8({ from: 3, default: 0, ignorable: true }),
        documentation: string({ from: 3, nullable: true, ignorable: true }),
      }),
    }),
  },
});
