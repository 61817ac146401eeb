/* Shared by the librdkafka load programs: numbered records, client setup, latency histograms and verification. */
#include <inttypes.h>
#include <librdkafka/rdkafka.h>
#include <math.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

#define CONTENTS 1000
#define BATCH 10000
#define TIMEOUT_MS 60000
/* The bits of a record's number above this position identify its producer. */
#define PRODUCER_SHIFT 40
/* Each latency bucket is this much wider than the previous one. The last begins after an hour. */
#define BUCKET_GROWTH 1.005
#define BUCKETS 4500

typedef struct {
  int partitions;
  size_t bytes;
  /* CONTENTS consecutive values. The record's number overwrites the first eight bytes of its value. */
  char *contents;
} Records;

typedef struct {
  int64_t buckets[BUCKETS];
  int64_t count, longest;
} Latencies;

static void fail(const char *what) {
  fprintf(stderr, "%s\n", what);
  _exit(1);
}

static void end_with_parent(void) { prctl(PR_SET_PDEATHSIG, SIGKILL); }

/* Exits without closing the clients. */
static void finish(void) {
  fflush(stdout);
  _exit(0);
}

static int64_t now_us(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (int64_t)time.tv_sec * 1000000 + time.tv_nsec / 1000;
}

/* Half of each value is random, so that compression ratios are realistic. */
static Records describe_records(int partitions, size_t bytes) {
  if (partitions < 1 || bytes < sizeof(int64_t)) fail("one partition or more, and 8 bytes or more");
  Records records = {partitions, bytes, malloc(CONTENTS * bytes)};
  uint32_t noise = 1;
  for (size_t i = 0; i < CONTENTS * bytes; i++) {
    noise = noise * 1664525 + 1013904223;
    records.contents[i] = i % 2 ? 'x' : (char)(noise >> 24);
  }
  return records;
}

static char *content_of(const Records *records, int64_t number) {
  return records->contents + number % CONTENTS * records->bytes;
}

/*
 * Record n of a producer goes to partition n modulo the partition count. Blocks while the queue is full. Modifies
 * `records`.
 */
static void send_record(rd_kafka_topic_t *topic, Records *records, int64_t producer, int64_t n, int64_t due) {
  int64_t number = producer << PRODUCER_SHIFT | n;
  char *value = memcpy(content_of(records, number), &number, sizeof number);
  if (rd_kafka_produce(topic, (int)(n % records->partitions), RD_KAFKA_MSG_F_COPY | RD_KAFKA_MSG_F_BLOCK, value,
                       records->bytes, NULL, 0, (void *)due))
    fail(rd_kafka_err2str(rd_kafka_last_error()));
}

static void set(rd_kafka_conf_t *conf, const char *name, const char *value) {
  char error[512];
  if (rd_kafka_conf_set(conf, name, value, error, sizeof error)) fail(error);
}

/* Avoids two delays of the client itself: Nagle's algorithm, and a one-second pause when a consumer's queue is full. */
static rd_kafka_conf_t *configure(rd_kafka_type_t type, const char *bootstrap) {
  rd_kafka_conf_t *conf = rd_kafka_conf_new();
  set(conf, "bootstrap.servers", bootstrap);
  set(conf, "socket.nagle.disable", "true");
  if (type == RD_KAFKA_CONSUMER) {
    set(conf, "queued.min.messages", "2000000");
    set(conf, "queued.max.messages.kbytes", "1000000");
  }
  return conf;
}

static rd_kafka_t *start(rd_kafka_type_t type, rd_kafka_conf_t *conf) {
  char error[512];
  rd_kafka_t *client = rd_kafka_new(type, conf, error, sizeof error);
  if (client == NULL) fail(error);
  return client;
}

static int is_served(rd_kafka_t *client, rd_kafka_topic_t *topic, int partitions) {
  const rd_kafka_metadata_t *metadata;
  if (rd_kafka_metadata(client, 0, topic, &metadata, TIMEOUT_MS)) fail("no metadata");
  int served = 0;
  for (int i = 0; i < metadata->topics[0].partition_cnt; i++) {
    int64_t low, high;
    if (!rd_kafka_query_watermark_offsets(client, rd_kafka_topic_name(topic), i, &low, &high, 1000)) served++;
  }
  rd_kafka_metadata_destroy(metadata);
  return served == partitions;
}

/* Returns when all leaders respond. A broker that does not yet know that it leads would cause reordering. */
static rd_kafka_topic_t *open_topic(rd_kafka_t *client, const char *name, int partitions) {
  rd_kafka_topic_t *topic = rd_kafka_topic_new(client, name, NULL);
  while (!is_served(client, topic, partitions)) usleep(20000);
  return topic;
}

static void record_latency(Latencies *latencies, int64_t us) {
  int bucket = us < 1 ? 0 : (int)(log((double)us) / log(BUCKET_GROWTH));
  latencies->buckets[bucket < BUCKETS ? bucket : BUCKETS - 1]++;
  latencies->count++;
  if (us > latencies->longest) latencies->longest = us;
}

static double percentile_ms(const Latencies *latencies, double part) {
  int bucket = 0;
  for (int64_t seen = latencies->buckets[0]; seen < ceil(part * (double)latencies->count);)
    seen += latencies->buckets[++bucket];
  return pow(BUCKET_GROWTH, bucket + 0.5) / 1e3;
}

/* Prints them as additional fields of a JSON object. */
static void print_latencies(const Latencies *latencies) {
  printf(",\"p50Ms\":%.3f,\"p99Ms\":%.3f,\"p999Ms\":%.3f,\"longestMs\":%.3f", percentile_ms(latencies, 0.5),
         percentile_ms(latencies, 0.99), percentile_ms(latencies, 0.999), (double)latencies->longest / 1e3);
}

/* For each producer, partition p must contain the records p, p + partitions, p + 2 * partitions ... in order. */
static int is_next(const Records *records, const rd_kafka_message_t *message, int producers, int64_t *seen) {
  int64_t number;
  if (message->len != records->bytes) return 0;
  memcpy(&number, message->payload, sizeof number);
  int64_t producer = number >> PRODUCER_SHIFT;
  if (producer < 0 || producer >= producers) return 0;
  int64_t n = message->partition + records->partitions * seen[producer * records->partitions + message->partition]++;
  return number == (producer << PRODUCER_SHIFT | n) &&
         !memcmp((char *)message->payload + sizeof number, content_of(records, number) + sizeof number,
                 records->bytes - sizeof number);
}

/* The time since the record's timestamp, which has millisecond precision. */
static int64_t age_us(const rd_kafka_message_t *message) {
  struct timespec time;
  clock_gettime(CLOCK_REALTIME, &time);
  return (int64_t)time.tv_sec * 1000000 + time.tv_nsec / 1000 - 1000 * rd_kafka_message_timestamp(message, NULL);
}

/* Consumes and verifies `expected` records. With `ages` it consumes them one at a time and records their age. */
static void read_back(rd_kafka_queue_t *queue, const Records *records, int producers, int64_t expected, Latencies *ages) {
  int64_t *seen = calloc((size_t)(producers * records->partitions), sizeof(int64_t));
  rd_kafka_message_t **messages = malloc(BATCH * sizeof *messages);
  for (int64_t read = 0; read < expected;) {
    /* The call blocks until it has `wanted` records. */
    size_t wanted = ages ? 1 : expected - read < BATCH ? (size_t)(expected - read) : BATCH;
    ssize_t count = rd_kafka_consume_batch_queue(queue, TIMEOUT_MS, messages, wanted);
    if (count <= 0) fail("records are missing");
    for (ssize_t i = 0; i < count; i++) {
      if (messages[i]->err) fail(rd_kafka_message_errstr(messages[i]));
      if (!is_next(records, messages[i], producers, seen)) fail("a record came back changed, duplicated or out of order");
      if (ages) record_latency(ages, age_us(messages[i]));
      rd_kafka_message_destroy(messages[i]);
    }
    read += count;
  }
}

/* Reads a topic from its beginning, without a group. Returns the seconds from the first fetch to the last record. */
static double read_topic(rd_kafka_conf_t *conf, const char *name, const Records *records, int producers, int64_t expected) {
  rd_kafka_t *client = start(RD_KAFKA_CONSUMER, conf);
  rd_kafka_topic_t *topic = open_topic(client, name, records->partitions);
  rd_kafka_queue_t *queue = rd_kafka_queue_new(client);
  int64_t begin = now_us();
  for (int partition = 0; partition < records->partitions; partition++)
    rd_kafka_consume_start_queue(topic, partition, 0, queue);
  read_back(queue, records, producers, expected, NULL);
  return (double)(now_us() - begin) / 1e6;
}
