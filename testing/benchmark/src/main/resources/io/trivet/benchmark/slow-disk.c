// Simulates too little memory and a slow disk for SlowDisk.java. It is built both as a library and as a program.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

// The benchmark sets the delay in this file, and reads the count.
static volatile struct { long micros, delayed_reads; } *shared;

__attribute__((constructor)) static void attach(void) {
  if (strcmp(program_invocation_short_name, "postgres") == 0) {
    int file = open(SHARED_FILE, O_RDWR);
    shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    close(file);
  }
}

// The library delays each page that PostgreSQL reads, unless the system has cached it.
ssize_t pread(int file, void *to, size_t size, off_t offset) {
  if (shared && shared->micros > 0 && size == 8192) {
    struct iovec page = {to, size};
    if (preadv2(file, &page, 1, offset, RWF_NOWAIT) == (ssize_t) size) {
      return size;
    }
    __sync_fetch_and_add(&shared->delayed_reads, 1);
    usleep(shared->micros);
  }
  return syscall(SYS_pread64, file, to, size, offset);
}

ssize_t pread64(int file, void *to, size_t size, off64_t offset) __attribute__((alias("pread")));

// The program drops the files that match its arguments from the system's cache, until its parent ends.
int main(int count, char **patterns) {
  for (pid_t parent = getppid(); getppid() == parent; usleep(200000)) {
    for (int i = 1; i < count; i++) {
      glob_t found = {0};
      glob(patterns[i], 0, NULL, &found);
      for (size_t each = 0; each < found.gl_pathc; each++) {
        int file = open(found.gl_pathv[each], O_RDONLY);
        posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED);
        close(file);
      }
      globfree(&found);
    }
  }
}
