/** V8 hashes a longer string by its length alone, so a map of many such keys takes quadratic time. */
export const SHORT_STRING_BYTES_MAX = 16_383;
/** All longer strings of one request together, on Kafka's protocol and on gRPC. */
export const LONG_STRINGS_BYTES_MAX = 2 * 1024 * 1024;

export const TOO_MANY_LONG_STRINGS = `strings longer than ${SHORT_STRING_BYTES_MAX} bytes add up to more than ${LONG_STRINGS_BYTES_MAX} bytes`;
