/*
 * CRC-32C for x64, as a Node addon (docs/internals/decisions/0016). It needs no Node headers and no C library, so one build
 * works with both glibc and musl.
 *
 * The CRC32 instruction has a latency of three cycles, but can start every cycle. So a buffer is processed as three
 * interleaved parts. Each part's CRC is then shifted past the next part, by multiplying with x^bits modulo the polynomial.
 */
#include <cpuid.h>
#include <immintrin.h>
#include <stddef.h>
#include <stdint.h>

#define PARTS 3
/* Below this size, combining the parts costs more than processing them sequentially. */
#define PARTS_BYTES_MIN 512

typedef uint64_t __attribute__((aligned(1), may_alias)) Word;

/* a * b * x^33. Bit 31 stands for x^0. */
static uint32_t multiply(uint32_t a, uint32_t b) {
  __m128i product = _mm_clmulepi64_si128(_mm_cvtsi32_si128((int)a), _mm_cvtsi32_si128((int)b), 0);
  return (uint32_t)_mm_crc32_u64(0, (uint64_t)_mm_cvtsi128_si64(product));
}

/* x^(64 * words - 33), for one word or more: `multiply` uses it to shift a CRC past that many words. */
static uint32_t distance(size_t words) {
  const uint32_t one_word = 1;
  uint32_t factor = one_word;
  for (int bit = 62 - __builtin_clzll(words); bit >= 0; bit--) {
    factor = multiply(factor, factor);
    if (words >> bit & 1) factor = multiply(factor, one_word);
  }
  return factor;
}

static uint32_t sum_parts(uint32_t crc, const Word *first, size_t words) {
  const Word *second = first + words, *third = second + words;
  uint64_t a = crc, b = 0, c = 0;
  for (size_t i = 0; i < words; i++) {
    a = _mm_crc32_u64(a, first[i]);
    b = _mm_crc32_u64(b, second[i]);
    c = _mm_crc32_u64(c, third[i]);
  }
  uint32_t part = distance(words);
  return multiply(multiply((uint32_t)a, part) ^ (uint32_t)b, part) ^ (uint32_t)c;
}

static uint32_t sum(uint32_t crc, const uint8_t *bytes, size_t length) {
  size_t at = 0;
  if (length >= PARTS_BYTES_MIN) {
    size_t words = length / (PARTS * sizeof(Word));
    crc = sum_parts(crc, (const Word *)bytes, words);
    at = words * PARTS * sizeof(Word);
  }
  for (; length - at >= sizeof(Word); at += sizeof(Word)) crc = (uint32_t)_mm_crc32_u64(crc, *(const Word *)(bytes + at));
  for (; at < length; at++) crc = _mm_crc32_u8(crc, bytes[at]);
  return crc;
}

/* The subset of Node-API that this file uses. Its ABI is stable, and each call returns 0 on success. */
typedef struct Environment *Environment;
typedef struct Value *Value;
typedef struct Call *Call;
enum { UINT8_ARRAY = 1 };
int napi_get_cb_info(Environment, Call, size_t *count, Value *arguments, Value *self, void **data);
int napi_get_typedarray_info(Environment, Value, int *type, size_t *length, void **bytes, Value *memory, size_t *offset);
int napi_get_value_uint32(Environment, Value, uint32_t *number);
int napi_create_uint32(Environment, uint32_t number, Value *made);
int napi_create_function(Environment, const char *name, size_t length, Value (*)(Environment, Call), void *data, Value *made);
int napi_set_named_property(Environment, Value object, const char *name, Value);
int napi_throw_type_error(Environment, const char *code, const char *message);

/* crc32c(bytes: Uint8Array, seed: number): number */
static Value crc32c(Environment env, Call call) {
  Value arguments[2], result = NULL;
  size_t count = 2, length;
  int type;
  void *bytes;
  uint32_t seed;
  if (napi_get_cb_info(env, call, &count, arguments, NULL, NULL) ||
      napi_get_typedarray_info(env, arguments[0], &type, &length, &bytes, NULL, NULL) || type != UINT8_ARRAY ||
      napi_get_value_uint32(env, arguments[1], &seed))
    napi_throw_type_error(env, NULL, "crc32c takes a Uint8Array and a number");
  else
    napi_create_uint32(env, ~sum(~seed, bytes, length), &result);
  return result;
}

/* On a CPU without the two required instructions, the addon exports nothing. */
__attribute__((visibility("default"))) Value napi_register_module_v1(Environment env, Value exports) {
  const unsigned needed = bit_SSE4_2 | bit_PCLMUL;
  unsigned eax, ebx, ecx, edx;
  Value function;
  if (__get_cpuid(1, &eax, &ebx, &ecx, &edx) && (ecx & needed) == needed &&
      !napi_create_function(env, "crc32c", sizeof "crc32c" - 1, crc32c, NULL, &function))
    napi_set_named_property(env, exports, "crc32c", function);
  return exports;
}
