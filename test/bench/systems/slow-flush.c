/*
 * Preloaded into a node, this library simulates a slow disk by delaying fsync and fdatasync.
 *
 * SLOW_FLUSH_FILE names a file of two 64-bit numbers that all nodes of a cluster share. The first is the delay in
 * microseconds, which may change while they run. The second counts their flushes.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static struct {
  _Atomic int64_t delay_us, flushes;
} *shared;

__attribute__((constructor)) static void map_file(void) {
  const char *path = getenv("SLOW_FLUSH_FILE");
  int file = path == NULL ? -1 : open(path, O_RDWR);
  shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (shared == MAP_FAILED) abort();
  close(file);
}

static int flush(long call, int file) {
  int64_t delay_us = shared->delay_us;
  struct timespec left = {delay_us / 1000000, delay_us % 1000000 * 1000};
  while (delay_us > 0 && nanosleep(&left, &left) != 0 && errno == EINTR) continue;
  shared->flushes++;
  return (int)syscall(call, file);
}

int fsync(int file) { return flush(SYS_fsync, file); }

int fdatasync(int file) { return flush(SYS_fdatasync, file); }
