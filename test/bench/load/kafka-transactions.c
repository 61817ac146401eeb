/*
 * Transactions through librdkafka, one after the other in each of several producers. Then all their records are read back.
 *
 *   kafka-transactions BOOTSTRAP TOPIC PARTITIONS BYTES PRODUCERS RECORDS SECONDS
 *
 * Each transaction has RECORDS records, spread over the partitions. Prints one JSON object, or fails if a single transaction or
 * record does.
 */
#include "client.h"

/* Transactions that each producer commits before the clock starts. */
#define WARM_UP 5

static const char *bootstrap, *topic;
static int records_each;
static double seconds;
static pthread_barrier_t ready;
static pthread_mutex_t latencies_lock = PTHREAD_MUTEX_INITIALIZER;
static Latencies latencies;

typedef struct {
  int number;
  Records records;
  int64_t sent;
} Producer;

static void expect_none(rd_kafka_error_t *error) {
  if (error != NULL) fail(rd_kafka_error_string(error));
}

static rd_kafka_t *start_producer(int number) {
  char id[300];
  snprintf(id, sizeof id, "%s-%d", topic, number);
  rd_kafka_conf_t *conf = configure(RD_KAFKA_PRODUCER, bootstrap);
  set(conf, "transactional.id", id);
  set(conf, "linger.ms", "0");
  return start(RD_KAFKA_PRODUCER, conf);
}

/* A record that fails makes the commit fail. */
static void transact(rd_kafka_t *client, rd_kafka_topic_t *to, Producer *producer) {
  expect_none(rd_kafka_begin_transaction(client));
  for (int i = 0; i < records_each; i++) send_record(to, &producer->records, producer->number, producer->sent++, 0);
  expect_none(rd_kafka_commit_transaction(client, TIMEOUT_MS));
}

static void *work(void *opaque) {
  Producer *producer = opaque;
  rd_kafka_t *client = start_producer(producer->number);
  rd_kafka_topic_t *to = open_topic(client, topic, producer->records.partitions);
  expect_none(rd_kafka_init_transactions(client, TIMEOUT_MS));
  for (int i = 0; i < WARM_UP; i++) transact(client, to, producer);
  pthread_barrier_wait(&ready);
  int64_t end = now_us() + (int64_t)(seconds * 1e6);
  for (int64_t begin = now_us(); begin < end; begin = now_us()) {
    transact(client, to, producer);
    int64_t took = now_us() - begin;
    pthread_mutex_lock(&latencies_lock);
    record_latency(&latencies, took);
    pthread_mutex_unlock(&latencies_lock);
  }
  return NULL;
}

int main(int count, char **args) {
  end_with_parent();
  if (count != 8) fail("kafka-transactions BOOTSTRAP TOPIC PARTITIONS BYTES PRODUCERS RECORDS SECONDS");
  bootstrap = args[1];
  topic = args[2];
  int producers = atoi(args[5]);
  records_each = atoi(args[6]);
  seconds = atof(args[7]);
  pthread_barrier_init(&ready, NULL, (unsigned)producers + 1);
  pthread_t threads[producers];
  Producer work_of[producers];
  for (int i = 0; i < producers; i++) {
    work_of[i] = (Producer){i, describe_records(atoi(args[3]), (size_t)atol(args[4])), 0};
    pthread_create(&threads[i], NULL, work, &work_of[i]);
  }
  pthread_barrier_wait(&ready);
  int64_t sent = 0, begin = now_us();
  for (int i = 0; i < producers; i++) {
    pthread_join(threads[i], NULL);
    sent += work_of[i].sent;
  }
  double took = (double)(now_us() - begin) / 1e6;

  rd_kafka_conf_t *reading = configure(RD_KAFKA_CONSUMER, bootstrap);
  set(reading, "isolation.level", "read_committed");
  read_topic(reading, topic, &work_of[0].records, producers, sent);
  printf("{\"perSecond\":%.1f", (double)latencies.count / took);
  print_latencies(&latencies);
  printf("}\n");
  finish();
}
