// For LD_PRELOAD: syncing any file blocks while the working directory has the file "stuck".
#include <sys/syscall.h>
#include <unistd.h>

static int sync_when_released(long call, int file) {
  while (access("stuck", F_OK) == 0) {
    usleep(10000);
  }
  return (int)syscall(call, file);
}

int fsync(int file) { return sync_when_released(SYS_fsync, file); }

int fdatasync(int file) { return sync_when_released(SYS_fdatasync, file); }
