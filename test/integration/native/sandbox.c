/*
 * Preloaded into a node, this library imitates a sandbox.
 *
 * SANDBOX_KILL and SANDBOX_EPERM list system calls. A real seccomp filter kills the process for the first kind, as systemd's
 * SystemCallFilter= does by default, and fails the second kind with EPERM.
 * With SANDBOX_MINCORE_STUB, mincore reports every page as resident, as gVisor's does.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

static const struct { const char *name; int number; } calls[] = {
  {"cachestat", 451}, {"mincore", SYS_mincore}, {"sendfile", SYS_sendfile},
};
#define CALLS (sizeof calls / sizeof *calls)

static int lists(const char *variable, const char *name) {
  const char *value = getenv(variable);
  return value != NULL && strstr(value, name) != NULL;
}

__attribute__((constructor)) static void install_filter(void) {
  struct sock_filter rules[2 * CALLS + 2] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr))};
  unsigned short count = 1;
  for (size_t i = 0; i < CALLS; i++) {
    unsigned action = lists("SANDBOX_KILL", calls[i].name)    ? SECCOMP_RET_KILL_PROCESS
                      : lists("SANDBOX_EPERM", calls[i].name) ? SECCOMP_RET_ERRNO | EPERM
                                                              : SECCOMP_RET_ALLOW;
    rules[count++] = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, calls[i].number, 0, 1);
    rules[count++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, action);
  }
  rules[count++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
  struct sock_fprog program = {count, rules};
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program)) abort();
}

int mincore(void *address, size_t length, unsigned char *resident) {
  if (getenv("SANDBOX_MINCORE_STUB") == NULL) return syscall(SYS_mincore, address, length, resident);
  memset(resident, 1, (length + getpagesize() - 1) / getpagesize());
  return 0;
}
