// /bin/sh of the specs' busybox image. Unlike upstream's busybox, Debian's drops environment variables with a dash in
// their names, which some specs look for. Bash keeps them, but another spec compares an error message with busybox's.
#include <string.h>
#include <unistd.h>

int main(int count, char **arguments, char **environment) {
  (void)count;
  const char *shell = "/bin/busybox";
  for (char **variable = environment; *variable != NULL; variable++) {
    if (memchr(*variable, '-', strcspn(*variable, "=")) != NULL) {
      shell = "/usr/local/bin/bash";
    }
  }
  execv(shell, arguments);
  return 127;
}
