// Simulates power loss. Preloaded into a node, this library journals the old contents of every written range, and what
// each fdatasync covered. After the node is killed, forgetful-disk.ts undoes the pages that were not durable.
//
// FORGETFUL_FILES is the path prefix of the directories to track. FORGETFUL_NOTES is the folder of the journals, one
// file of notes per inode and process. A file named `fail` in it makes one fdatasync fail with EIO: the next of a
// file whose name contains the text in `fail`. As on a real disk, the affected pages then count as clean, so the
// following fdatasync succeeds without them.
//
// Writes reach the real file, because LMDB reads through mmap. LMDB writes its meta pages to a descriptor opened with
// O_DSYNC and never syncs them: such a write is durable when it returns.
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
#include <sys/stat.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define NEXT(name) ((__typeof__(&name))next(#name))
#define SAME_AS(name) __attribute__((alias(#name)))
#define TO_THE_END UINT64_MAX

// unflushed.ts depends on these numbers.
enum kind { WRITTEN, WRITTEN_THROUGH, FLUSHED, FLUSH_FAILED, NEW_FILE };

// A write's note is followed by the old bytes of its range. A flush covers the notes before position `at` of its
// journal.
struct note {
  uint64_t kind, at, length, old_size;
};

struct notes {
  dev_t device;
  ino_t inode;
  int file;
  uint64_t end;
  pthread_mutex_t lock;
  struct notes *others;
};

static struct notes *all;
static pthread_mutex_t all_lock = PTHREAD_MUTEX_INITIALIZER;

static void *next(const char *name) {
  void *function = dlsym(RTLD_NEXT, name);
  if (!function) abort();
  return function;
}

static void put(int file, const void *bytes, size_t length, off_t at) {
  if (NEXT(pwrite)(file, bytes, length, at) != (ssize_t)length) abort();
}

// Tracks only files inside a directory with the prefix. The node's log file has the same prefix, and is not tracked.
static int is_tracked(int fd) {
  const char *prefix = getenv("FORGETFUL_FILES");
  char link[40], path[PATH_MAX + 1];
  if (!prefix) return 0;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t length = readlink(link, path, PATH_MAX);
  if (length < 0) return 0;
  path[length] = 0;
  return !strncmp(path, prefix, strlen(prefix)) && strchr(path + strlen(prefix), '/');
}

static struct notes *notes_of(int fd, struct stat *found) {
  if (fstat(fd, found) || !S_ISREG(found->st_mode) || !is_tracked(fd)) return NULL;
  pthread_mutex_lock(&all_lock);
  struct notes *notes = all;
  while (notes && (notes->inode != found->st_ino || notes->device != found->st_dev)) notes = notes->others;
  if (!notes) {
    char path[PATH_MAX];
    struct timespec now; // orders the journals of successive processes
    clock_gettime(CLOCK_REALTIME, &now);
    snprintf(path, sizeof path, "%s/%lu-%ld.%09ld", getenv("FORGETFUL_NOTES"), (unsigned long)found->st_ino,
             (long)now.tv_sec, now.tv_nsec);
    notes = calloc(1, sizeof *notes);
    notes->device = found->st_dev;
    notes->inode = found->st_ino;
    notes->file = NEXT(open)(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);
    if (notes->file < 0) abort();
    pthread_mutex_init(&notes->lock, NULL);
    notes->others = all;
    all = notes;
  }
  pthread_mutex_unlock(&all_lock);
  return notes;
}

static void mark(struct notes *notes, enum kind kind, uint64_t at) {
  struct note note = {kind, at, 0, 0};
  pthread_mutex_lock(&notes->lock);
  put(notes->file, &note, sizeof note, notes->end);
  notes->end += sizeof note;
  pthread_mutex_unlock(&notes->lock);
}

// Journals the old contents of the range. If it returns a journal, that is locked until `done`.
static struct notes *before_change(int fd, off_t from, uint64_t length) {
  struct stat found;
  int flags = fcntl(fd, F_GETFL);
  struct notes *notes = flags < 0 ? NULL : notes_of(fd, &found);
  if (!notes) return NULL;
  pthread_mutex_lock(&notes->lock);
  if (fstat(fd, &found)) abort();
  if (from < 0) from = flags & O_APPEND ? found.st_size : lseek(fd, 0, SEEK_CUR);
  uint64_t old = from < found.st_size ? found.st_size - from : 0;
  if (length == TO_THE_END) length = old;
  if (old > length) old = length;
  struct note head = {flags & O_DSYNC ? WRITTEN_THROUGH : WRITTEN, from, length, found.st_size};
  char *note = malloc(sizeof head + old), path[40];
  memcpy(note, &head, sizeof head);
  // The descriptor may be write-only.
  snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
  int reader = old ? NEXT(open)(path, O_RDONLY | O_CLOEXEC) : -1;
  if (old && pread(reader, note + sizeof head, old, from) != (ssize_t)old) abort();
  if (old) close(reader);
  put(notes->file, note, sizeof head + old, notes->end);
  notes->end += sizeof head + old;
  free(note);
  return notes;
}

static void done(struct notes *notes) {
  if (notes) pthread_mutex_unlock(&notes->lock);
}

static uint64_t total(const struct iovec *parts, int count) {
  uint64_t length = 0;
  for (int i = 0; i < count; i++) length += parts[i].iov_len;
  return length;
}

#define CHANGE(from, length, call)                     \
  int before = errno;                                  \
  struct notes *notes = before_change(fd, from, length); \
  errno = before;                                      \
  __typeof__(call) result = call;                      \
  done(notes);                                         \
  return result

ssize_t write(int fd, const void *bytes, size_t length) { CHANGE(-1, length, NEXT(write)(fd, bytes, length)); }
ssize_t writev(int fd, const struct iovec *parts, int count) {
  CHANGE(-1, total(parts, count), NEXT(writev)(fd, parts, count));
}
ssize_t pwrite(int fd, const void *bytes, size_t length, off_t at) {
  CHANGE(at, length, NEXT(pwrite)(fd, bytes, length, at));
}
ssize_t pwritev(int fd, const struct iovec *parts, int count, off_t at) {
  CHANGE(at, total(parts, count), NEXT(pwritev)(fd, parts, count, at));
}
int ftruncate(int fd, off_t size) { CHANGE(size, TO_THE_END, NEXT(ftruncate)(fd, size)); }

ssize_t pwrite64(int fd, const void *bytes, size_t length, off_t at) SAME_AS(pwrite);
ssize_t pwritev64(int fd, const struct iovec *parts, int count, off_t at) SAME_AS(pwritev);
int ftruncate64(int fd, off_t size) SAME_AS(ftruncate);

// Only one call can remove the file, so only one flush fails.
static int should_fail(int fd) {
  char path[PATH_MAX], link[40], flushed[PATH_MAX] = "", wanted[NAME_MAX + 1] = "";
  snprintf(path, sizeof path, "%s/fail", getenv("FORGETFUL_NOTES"));
  int request = NEXT(open)(path, O_RDONLY | O_CLOEXEC);
  if (request < 0) return 0;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  if (read(request, wanted, NAME_MAX) < 0 || readlink(link, flushed, PATH_MAX - 1) < 0) abort();
  close(request);
  return strstr(strrchr(flushed, '/'), wanted) && !unlink(path);
}

// A flush covers all earlier writes to the file, through any descriptor and by any process.
static int sync_with(int fd, int (*sync)(int)) {
  struct stat found;
  struct notes *notes = notes_of(fd, &found);
  if (!notes) return sync(fd);
  pthread_mutex_lock(&notes->lock);
  uint64_t end = notes->end;
  pthread_mutex_unlock(&notes->lock);
  int result = should_fail(fd) ? EIO : sync(fd) ? errno : 0;
  mark(notes, result ? FLUSH_FAILED : FLUSHED, end);
  errno = result;
  return result ? -1 : 0;
}

int fdatasync(int fd) { return sync_with(fd, NEXT(fdatasync)); }
int fsync(int fd) { return sync_with(fd, NEXT(fsync)); }

// A new file may reuse the inode of a deleted one, whose notes must be discarded.
static int opened(int fd, int is_new) {
  struct stat found;
  struct notes *notes = fd >= 0 && is_new ? notes_of(fd, &found) : NULL;
  if (notes) mark(notes, NEW_FILE, 0);
  return fd;
}

int open(const char *path, int flags, ...) {
  va_list more;
  va_start(more, flags);
  mode_t mode = flags & (O_CREAT | O_TMPFILE) ? va_arg(more, mode_t) : 0;
  va_end(more);
  int is_new = flags & O_CREAT && access(path, F_OK);
  return opened(NEXT(open)(path, flags, mode), is_new);
}
int open64(const char *path, int flags, ...) SAME_AS(open);
