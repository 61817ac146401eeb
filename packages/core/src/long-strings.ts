/** V8 hashes a longer string by its length alone, so a map of many such keys takes quadratic time. */
export const SHORT_STRING_BYTES_MAX = 16_383;
/** The limit for all longer strings of one request together, in the Kafka protocol and in gRPC. */
export const LONG_STRINGS_BYTES_MAX = 2 * 1024 * 1024;

export const TOO_MANY_LONG_STRINGS = `strings longer than ${SHORT_STRING_BYTES_MAX} bytes add up to more than ${LONG_STRINGS_BYTES_MAX} bytes`;
