/*
 * graph-node listens on all interfaces and has no setting for that. Loaded before the C library (LD_PRELOAD), this has
 * it listen on the loopback interface only. For Linux x64; fence.ts builds it.
 */
#include <errno.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/syscall.h>

int bind(int socket, const struct sockaddr *address, socklen_t length) {
  struct sockaddr_in local;
  if (address->sa_family == AF_INET && length == sizeof local) {
    memcpy(&local, address, sizeof local);
    if (local.sin_addr.s_addr == htonl(INADDR_ANY)) local.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address = (const struct sockaddr *)&local;
  }
  long result;
  __asm__ volatile("syscall"
                   : "=a"(result)
                   : "0"(SYS_bind), "D"(socket), "S"(address), "d"(length)
                   : "rcx", "r11", "memory");
  if (result >= 0) return 0;
  errno = -result;
  return -1;
}
