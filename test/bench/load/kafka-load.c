/*
 * Numbered records through librdkafka: written as fast as possible or at a steady rate; read back and compared.
 *
 *   kafka-load produce BOOTSTRAP TOPIC PARTITIONS BYTES SECONDS RATE [NAME=VALUE]...
 *   kafka-load consume BOOTSTRAP TOPIC PARTITIONS BYTES RECORDS [NAME=VALUE]...
 *   kafka-load follow BOOTSTRAP TOPIC PARTITIONS BYTES RECORDS GROUPS [NAME=VALUE]...
 *
 * RATE is in records per second, 0 for no limit. With SECONDS 0 it runs until its input ends. NAME=VALUE are settings of the
 * client. `follow` reads all records in each of GROUPS consumer groups of one member. `produce` and `follow` print "running" when
 * they have started. Each byte of input makes `produce` print its latencies and reset them.
 * The last line is one JSON object. The program fails if a single record does.
 */
#include "client.h"

/* The counters of the thread that polls delivery reports. */
typedef struct {
  _Atomic int64_t acknowledged;
  /* Filled only at a fixed rate. */
  Latencies latencies;
} Deliveries;

typedef struct {
  rd_kafka_queue_t *queue;
  const Records *records;
  int64_t expected;
  Latencies *ages;
} Group;

static _Atomic int input_ended, lap_wanted;

static void print_running(void) {
  puts("running");
  fflush(stdout);
}

static rd_kafka_conf_t *configure_with(rd_kafka_type_t type, const char *bootstrap, char **settings) {
  rd_kafka_conf_t *conf = configure(type, bootstrap);
  for (; *settings != NULL; settings++) {
    char *value = strchr(*settings, '=');
    if (value == NULL) fail("settings are NAME=VALUE");
    *value++ = '\0';
    set(conf, *settings, value);
  }
  return conf;
}

static void delivered(rd_kafka_t *client, const rd_kafka_message_t *message, void *opaque) {
  (void)client;
  Deliveries *deliveries = opaque;
  if (message->err) fail(rd_kafka_err2str(message->err));
  /* Latency starts when the record was due, so it includes time in which the sender was blocked. */
  if (message->_private) record_latency(&deliveries->latencies, now_us() - (int64_t)message->_private);
  if (lap_wanted && deliveries->latencies.count > 0) {
    lap_wanted = 0;
    printf("{\"records\":%" PRId64, (int64_t)deliveries->latencies.count);
    print_latencies(&deliveries->latencies);
    puts("}");
    fflush(stdout);
    memset(&deliveries->latencies, 0, sizeof deliveries->latencies);
  }
  deliveries->acknowledged++;
}

static void *poll_deliveries(void *client) {
  for (;;) rd_kafka_poll(client, 100);
  return NULL;
}

static void *read_input(void *unused) {
  for (char byte; read(STDIN_FILENO, &byte, 1) > 0;) lap_wanted = 1;
  input_ended = 1;
  return unused;
}

static void sleep_until(int64_t time) {
  struct timespec until = {time / 1000000, time % 1000000 * 1000};
  if (now_us() < time) clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &until, NULL);
}

/*
 * Continues after the first record of each partition. Returns the total count; at a fixed rate that is seconds * rate,
 * rounded up.
 */
static int64_t send_records(rd_kafka_topic_t *topic, Records *records, double seconds, int64_t rate) {
  const int64_t begin = now_us(), end = begin + (int64_t)(seconds * 1000000);
  for (int64_t n = records->partitions;; n++) {
    if (seconds == 0 ? input_ended : rate ? n >= seconds * (double)rate : n % 100 == 0 && now_us() >= end) return n;
    int64_t due = rate ? begin + (n - records->partitions) * 1000000 / rate : 0;
    if (rate) sleep_until(due);
    send_record(topic, records, 0, n, due);
  }
}

static void produce(rd_kafka_conf_t *conf, const char *name, Records *records, double seconds, int64_t rate) {
  static Deliveries deliveries;
  rd_kafka_conf_set_opaque(conf, &deliveries);
  rd_kafka_conf_set_dr_msg_cb(conf, delivered);
  rd_kafka_t *client = start(RD_KAFKA_PRODUCER, conf);
  rd_kafka_topic_t *topic = open_topic(client, name, records->partitions);
  pthread_t thread;
  pthread_create(&thread, NULL, poll_deliveries, client);
  if (seconds == 0) pthread_create(&thread, NULL, read_input, NULL);

  /* These are not timed, because followers take a while to start fetching a new partition. */
  for (int n = 0; n < records->partitions; n++) send_record(topic, records, 0, n, 0);
  while (deliveries.acknowledged < records->partitions) usleep(1000);
  print_running();

  int64_t begin = now_us();
  int64_t sent = send_records(topic, records, seconds, rate);
  while (deliveries.acknowledged < sent) usleep(1000);
  printf("{\"records\":%" PRId64 ",\"seconds\":%.6f", sent, (double)(now_us() - begin) / 1e6);
  if (deliveries.latencies.count > 0) print_latencies(&deliveries.latencies);
  printf("}\n");
}

static rd_kafka_t *subscribe(const rd_kafka_conf_t *common, const char *name, int group) {
  char id[300];
  snprintf(id, sizeof id, "%s-%d", name, group);
  rd_kafka_conf_t *conf = rd_kafka_conf_dup(common);
  set(conf, "group.id", id);
  set(conf, "auto.offset.reset", "earliest");
  rd_kafka_t *client = start(RD_KAFKA_CONSUMER, conf);
  rd_kafka_topic_partition_list_t *topics = rd_kafka_topic_partition_list_new(1);
  rd_kafka_topic_partition_list_add(topics, name, RD_KAFKA_PARTITION_UA);
  if (rd_kafka_subscribe(client, topics)) fail("no subscription");
  return client;
}

static int has_partitions(rd_kafka_t *client, int partitions) {
  rd_kafka_topic_partition_list_t *assigned;
  if (rd_kafka_assignment(client, &assigned)) fail("no assignment");
  int count = assigned->cnt;
  rd_kafka_topic_partition_list_destroy(assigned);
  return count == partitions;
}

static void *read_as_group(void *opaque) {
  Group *group = opaque;
  read_back(group->queue, group->records, 1, group->expected, group->ages);
  return NULL;
}

static void follow(rd_kafka_conf_t *conf, const char *name, const Records *records, int64_t expected, int count) {
  rd_kafka_t *clients[count];
  Group groups[count];
  /* The record ages that the first group sees, if there are several groups. */
  static Latencies ages;
  pthread_t threads[count];
  for (int i = 0; i < count; i++) {
    clients[i] = subscribe(conf, name, i);
    groups[i] = (Group){rd_kafka_queue_get_consumer(clients[i]), records, expected, i == 0 && count > 1 ? &ages : NULL};
    pthread_create(&threads[i], NULL, read_as_group, &groups[i]);
  }
  for (int i = 0; i < count; i++)
    while (!has_partitions(clients[i], records->partitions)) usleep(20000);
  print_running();
  int64_t begin = now_us();
  for (int i = 0; i < count; i++) pthread_join(threads[i], NULL);
  printf("{\"records\":%" PRId64 ",\"seconds\":%.6f", expected * count, (double)(now_us() - begin) / 1e6);
  if (ages.count > 0) print_latencies(&ages);
  printf("}\n");
}

int main(int count, char **args) {
  end_with_parent();
  int consumes = count > 1 && strcmp(args[1], "consume") == 0;
  if (count < (consumes ? 7 : 8)) fail("kafka-load produce|consume|follow BOOTSTRAP TOPIC PARTITIONS BYTES ...");
  const char *bootstrap = args[2], *topic = args[3];
  Records records = describe_records(atoi(args[4]), (size_t)atol(args[5]));
  if (consumes) {
    double seconds = read_topic(configure_with(RD_KAFKA_CONSUMER, bootstrap, args + 7), topic, &records, 1, atoll(args[6]));
    printf("{\"records\":%s,\"seconds\":%.6f}\n", args[6], seconds);
  } else if (strcmp(args[1], "follow") == 0) {
    follow(configure_with(RD_KAFKA_CONSUMER, bootstrap, args + 8), topic, &records, atoll(args[6]), atoi(args[7]));
  } else {
    produce(configure_with(RD_KAFKA_PRODUCER, bootstrap, args + 8), topic, &records, atof(args[6]), atoll(args[7]));
  }
  finish();
}
