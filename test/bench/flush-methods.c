// Measures one way to make small appends to many files durable. A round appends to each file and then flushes.
//
// Usage: flush-methods DIRECTORY each|syncfs|journal FILES MILLISECONDS OTHER_WRITER_MB_PER_SECOND
// Prints JSON: the duration of each round, and the CPU time, device writes and device flushes of all rounds together.
#define _GNU_SOURCE
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { APPEND_BYTES = 600, THREADS = 16, FILES_MAX = 1000, ROUNDS_MIN = 3, OTHER_WRITES_PER_SECOND = 100 };

static int files[FILES_MAX], file_count, journal;
static char bytes[FILES_MAX * APPEND_BYTES];
static atomic_int next_file;
static pthread_barrier_t started, finished;

static void check(int is_ok, const char *what) {
  if (is_ok) return;
  perror(what);
  exit(1);
}

static double milliseconds(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return now.tv_sec * 1e3 + now.tv_nsec / 1e6;
}

static int open_for_append(const char *name) {
  int file = open(name, O_WRONLY | O_CREAT | O_APPEND, 0644);
  check(file >= 0, name);
  return file;
}

static void append(int file, const char *from, ssize_t length) { check(write(file, from, length) == length, "write"); }

static void *flush_files(void *unused) {
  for (;;) {
    pthread_barrier_wait(&started);
    for (int i; (i = next_file++) < file_count;) check(!fdatasync(files[i]), "fdatasync");
    pthread_barrier_wait(&finished);
  }
  return unused;
}

static void flush_each(void) {
  next_file = 0;
  pthread_barrier_wait(&started);
  pthread_barrier_wait(&finished);
}

static void flush_file_system(void) { check(!syncfs(journal), "syncfs"); }

static void flush_journal(void) {
  append(journal, bytes, file_count * APPEND_BYTES);
  check(!fdatasync(journal), "fdatasync");
}

static void run_round(void (*flush)(void)) {
  for (int i = 0; i < file_count; i++) append(files[i], bytes, APPEND_BYTES);
  flush();
}

// Starts a process that writes at a bounded rate and never flushes. It ends with this process at the latest.
static pid_t start_other_writer(int megabytes_per_second) {
  pid_t pid = fork();
  check(pid >= 0, "fork");
  if (pid > 0) return pid;
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  size_t length = megabytes_per_second * 1000000L / OTHER_WRITES_PER_SECOND;
  char *block = calloc(1, length);
  for (int file = open_for_append("other");; usleep(1000000 / OTHER_WRITES_PER_SECOND)) append(file, block, length);
}

struct device_counts {
  long writes, flushes;
};

// Reads the counters of the device that holds the current directory. They include the I/O of all processes.
static struct device_counts device_counts(void) {
  struct stat directory;
  check(!stat(".", &directory), "stat");
  FILE *table = fopen("/proc/diskstats", "r");
  check(table != NULL, "/proc/diskstats");
  struct device_counts counts;
  unsigned device_major, device_minor;
  for (char line[512]; fgets(line, sizeof line, table);) {
    int fields = sscanf(line, "%u %u %*s %*s %*s %*s %*s %ld %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %ld", &device_major,
                        &device_minor, &counts.writes, &counts.flushes);
    if (fields != 4 || makedev(device_major, device_minor) != directory.st_dev) continue;
    fclose(table);
    return counts;
  }
  fputs("/proc/diskstats has no counters for this directory; set TMPDIR to a directory on a block device\n", stderr);
  exit(1);
}

int main(int count, char **arguments) {
  if (count != 6 || (file_count = atoi(arguments[3])) > FILES_MAX) return 2;
  check(!chdir(arguments[1]), arguments[1]);
  const char *method = arguments[2];
  void (*flush)(void) = !strcmp(method, "each") ? flush_each : !strcmp(method, "syncfs") ? flush_file_system : flush_journal;
  memset(bytes, 'x', sizeof bytes);
  journal = open_for_append("journal");
  for (int i = 0; i < file_count; i++) {
    char name[16];
    snprintf(name, sizeof name, "%d", i);
    files[i] = open_for_append(name);
  }
  run_round(flush_file_system); // No method pays for what the previous one left unflushed.
  pid_t other_writer = atoi(arguments[5]) > 0 ? start_other_writer(atoi(arguments[5])) : 0;
  pthread_barrier_init(&started, NULL, THREADS + 1);
  pthread_barrier_init(&finished, NULL, THREADS + 1);
  pthread_t thread;
  for (int i = 0; i < THREADS; i++) check(!pthread_create(&thread, NULL, flush_files, NULL), "pthread_create");

  struct device_counts before = device_counts();
  double cpu_before = milliseconds(CLOCK_PROCESS_CPUTIME_ID), now = milliseconds(CLOCK_MONOTONIC);
  double end = now + atoi(arguments[4]);
  printf("{\"roundMs\":[");
  for (int round = 0; round < ROUNDS_MIN || now < end; round++) {
    double start = now;
    run_round(flush);
    now = milliseconds(CLOCK_MONOTONIC);
    printf("%s%.3f", round ? "," : "", now - start);
  }
  double cpu = milliseconds(CLOCK_PROCESS_CPUTIME_ID) - cpu_before;
  struct device_counts after = device_counts();
  printf("],\"cpuMs\":%.3f,\"writes\":%ld,\"flushes\":%ld}\n", cpu, after.writes - before.writes, after.flushes - before.flushes);
  if (other_writer) {
    kill(other_writer, SIGKILL);
    waitpid(other_writer, NULL, 0);
  }
  unlink("other");
  unlink("journal");
  return 0;
}
