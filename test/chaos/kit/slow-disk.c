// Simulates slow and hanging disks. Preloaded into a node, this library delays the file calls below some directories.
//
// SLOW_DISKS is the path of a table with a row for each disk. slow-disk.ts changes the rows while the node runs.
// The threads of one process share a disk's speed, but two processes do not.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define NEXT(name) ({ static void *found; (__typeof__(&name))(found ?: (found = next(#name))); })
#define SAME_AS(name) __attribute__((alias(#name)))
#define SECOND 1000000000ull
// A device splits a large transfer into requests of this size, between which it serves other threads.
#define REQUEST_BYTES (256 * 1024)
#define FILE_BUCKETS 4096

// slow-disk.ts depends on these numbers and on the layout of a row.
#define DISKS_MAX 64
enum hang { NOTHING, FLUSHES, EVERYTHING };
struct disk {
  volatile uint32_t is_used, bytes_per_second, has_page_cache, flush_microseconds, hang;
  char directory[1004];
};

// The bytes of a file that wait for a flush, and the time at which those of the running flushes are on the disk.
struct file {
  dev_t device;
  ino_t inode;
  uint64_t dirty, clean_at;
  struct file *others;
};

static struct disk *disks;
static uint64_t idle_at[DISKS_MAX];
static struct file *files[FILE_BUCKETS];
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static void *next(const char *name) {
  void *function = dlsym(RTLD_NEXT, name);
  if (!function) abort();
  return function;
}

__attribute__((constructor)) static void map_table(void) {
  const char *path = getenv("SLOW_DISKS");
  int table = path ? NEXT(open)(path, O_RDONLY | O_CLOEXEC) : -1;
  if (table < 0) return;
  disks = mmap(NULL, DISKS_MAX * sizeof *disks, PROT_READ, MAP_SHARED, table, 0);
  if (disks == MAP_FAILED) abort();
  close(table);
}

static uint64_t now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * SECOND + time.tv_nsec;
}

static void sleep_until(uint64_t instant) {
  struct timespec time = {instant / SECOND, instant % SECOND};
  while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &time, NULL) == EINTR) continue;
}

// Returns the disk with the longest directory that contains the path.
static struct disk *disk_at(const char *path) {
  struct disk *best = NULL;
  for (int i = 0; disks && i < DISKS_MAX && disks[i].is_used; i++) {
    size_t length = strlen(disks[i].directory);
    if (strncmp(path, disks[i].directory, length) || (path[length] && path[length] != '/')) continue;
    if (!best || length > strlen(best->directory)) best = &disks[i];
  }
  return best;
}

static struct disk *disk_of(int fd, struct stat *found) {
  char link[40], path[PATH_MAX + 1];
  if (!disks || fstat(fd, found) || !(S_ISREG(found->st_mode) || S_ISDIR(found->st_mode))) return NULL;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t length = readlink(link, path, PATH_MAX);
  if (length < 0) return NULL;
  path[length] = 0;
  return disk_at(path);
}

// The caller holds the lock.
static struct file *file_of(const struct stat *found) {
  struct file **bucket = &files[found->st_ino % FILE_BUCKETS], *file = *bucket;
  while (file && (file->inode != found->st_ino || file->device != found->st_dev)) file = file->others;
  if (file) return file;
  file = calloc(1, sizeof *file);
  *file = (struct file){found->st_dev, found->st_ino, 0, 0, *bucket};
  return *bucket = file;
}

static void wait_while_hanging(const struct disk *disk, enum hang level) {
  while (disk && disk->hang >= level) sleep_until(now() + SECOND / 100);
}

// Takes the time that the disk needs for the bytes. A thread that wakes up late loses none of the disk's time.
static void transfer(const struct disk *disk, uint64_t bytes) {
  uint64_t *idle = &idle_at[disk - disks], done = now();
  for (uint64_t rate; bytes > 0 && (rate = disk->bytes_per_second);) {
    uint64_t part = bytes < REQUEST_BYTES ? bytes : REQUEST_BYTES;
    pthread_mutex_lock(&lock);
    done = *idle = (*idle > done ? *idle : done) + part * SECOND / rate;
    pthread_mutex_unlock(&lock);
    sleep_until(done);
    bytes -= part;
  }
}

static void flush_device(const struct disk *disk) {
  if (disk->flush_microseconds) sleep_until(now() + disk->flush_microseconds * 1000ull);
  wait_while_hanging(disk, FLUSHES);
}

static void before_write(int fd, uint64_t bytes) {
  struct stat found;
  const struct disk *disk = disk_of(fd, &found);
  if (!disk) return;
  wait_while_hanging(disk, EVERYTHING);
  if (fcntl(fd, F_GETFL) & O_DSYNC) {
    transfer(disk, bytes);
    flush_device(disk);
  } else if (!disk->has_page_cache) {
    transfer(disk, bytes);
  } else if (disk->bytes_per_second) {
    pthread_mutex_lock(&lock);
    file_of(&found)->dirty += bytes;
    pthread_mutex_unlock(&lock);
  }
}

static void before_flush(int fd) {
  struct stat found;
  const struct disk *disk = disk_of(fd, &found);
  if (!disk) return;
  pthread_mutex_lock(&lock);
  struct file *file = file_of(&found);
  // The count may include rewritten bytes, or those of a deleted file with the same inode.
  uint64_t bytes = file->dirty < (uint64_t)found.st_size ? file->dirty : (uint64_t)found.st_size;
  uint64_t rate = disk->bytes_per_second, earlier = file->clean_at;
  file->dirty = 0;
  if (rate) file->clean_at = (earlier > now() ? earlier : now()) + bytes * 1000000 / rate * 1000;
  pthread_mutex_unlock(&lock);
  transfer(disk, bytes);
  if (rate) sleep_until(earlier);
  flush_device(disk);
}

static void before_access(int fd) {
  struct stat found;
  for (int i = 0; disks && i < DISKS_MAX && disks[i].is_used; i++)
    if (disks[i].hang == EVERYTHING) return wait_while_hanging(disk_of(fd, &found), EVERYTHING);
}

static void before_lookup(const char *path) { wait_while_hanging(disk_at(path), EVERYTHING); }

static uint64_t total(const struct iovec *parts, int count) {
  uint64_t length = 0;
  for (int i = 0; i < count; i++) length += parts[i].iov_len;
  return length;
}

#define AFTER(delay, call) \
  int before = errno;      \
  delay;                   \
  errno = before;          \
  return call

ssize_t write(int fd, const void *bytes, size_t length) {
  AFTER(before_write(fd, length), NEXT(write)(fd, bytes, length));
}
ssize_t writev(int fd, const struct iovec *parts, int count) {
  AFTER(before_write(fd, total(parts, count)), NEXT(writev)(fd, parts, count));
}
ssize_t pwrite(int fd, const void *bytes, size_t length, off_t at) {
  AFTER(before_write(fd, length), NEXT(pwrite)(fd, bytes, length, at));
}
ssize_t pwritev(int fd, const struct iovec *parts, int count, off_t at) {
  AFTER(before_write(fd, total(parts, count)), NEXT(pwritev)(fd, parts, count, at));
}
int fdatasync(int fd) { AFTER(before_flush(fd), NEXT(fdatasync)(fd)); }
int fsync(int fd) { AFTER(before_flush(fd), NEXT(fsync)(fd)); }
int ftruncate(int fd, off_t size) { AFTER(before_access(fd), NEXT(ftruncate)(fd, size)); }
ssize_t pread(int fd, void *bytes, size_t length, off_t at) {
  AFTER(before_access(fd), NEXT(pread)(fd, bytes, length, at));
}
int mkdir(const char *path, mode_t mode) { AFTER(before_lookup(path), NEXT(mkdir)(path, mode)); }
int unlink(const char *path) { AFTER(before_lookup(path), NEXT(unlink)(path)); }
int rename(const char *from, const char *to) { AFTER(before_lookup(from), NEXT(rename)(from, to)); }
int open(const char *path, int flags, ...) {
  va_list more;
  va_start(more, flags);
  mode_t mode = flags & (O_CREAT | O_TMPFILE) ? va_arg(more, mode_t) : 0;
  va_end(more);
  AFTER(before_lookup(path), NEXT(open)(path, flags, mode));
}

ssize_t pwrite64(int fd, const void *bytes, size_t length, off_t at) SAME_AS(pwrite);
ssize_t pwritev64(int fd, const struct iovec *parts, int count, off_t at) SAME_AS(pwritev);
ssize_t pread64(int fd, void *bytes, size_t length, off_t at) SAME_AS(pread);
int ftruncate64(int fd, off_t size) SAME_AS(ftruncate);
int open64(const char *path, int flags, ...) SAME_AS(open);
