// Threads for a machine that has one: a new thread runs to its end at once. So work that is split and joined is done as it is
// elsewhere, and a thread that waits for another one ends the task.
#include <errno.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>

enum { MOST_KEYS = 128 };

struct __pthread {
  void *result;
  jmp_buf end;
  void *values[MOST_KEYS];
};

static struct __pthread first;
static pthread_t current = &first;
static void (*destructors[MOST_KEYS])(void *);
static unsigned keys;

int pthread_create(pthread_t *made, const pthread_attr_t *attributes, void *(*run)(void *), void *argument) {
  pthread_t parent = current, thread = calloc(1, sizeof *thread);
  if (!thread) return EAGAIN;
  *made = current = thread;
  if (!setjmp(thread->end)) thread->result = run(argument);
  for (unsigned key = 0; key < keys; key++) {
    if (thread->values[key] && destructors[key]) destructors[key](thread->values[key]);
  }
  current = parent;
  return 0;
}

int pthread_join(pthread_t thread, void **result) {
  if (result) *result = thread->result;
  free(thread);
  return 0;
}

int pthread_detach(pthread_t thread) { return thread == current ? 0 : pthread_join(thread, NULL); }
pthread_t pthread_self(void) { return current; }
int(pthread_equal)(pthread_t one, pthread_t other) { return one == other; }

_Noreturn void pthread_exit(void *result) {
  if (current == &first) exit(0);
  current->result = result;
  longjmp(current->end, 1);
}

int pthread_once(pthread_once_t *done, void (*run)(void)) {
  if ((*done)++ == 0) run();
  *done = 1;
  return 0;
}

int pthread_key_create(pthread_key_t *key, void (*destructor)(void *)) {
  if (keys == MOST_KEYS) return EAGAIN;
  destructors[*key = keys++] = destructor;
  return 0;
}
int pthread_key_delete(pthread_key_t key) { return destructors[key] = NULL, 0; }
void *pthread_getspecific(pthread_key_t key) { return current->values[key]; }
int pthread_setspecific(pthread_key_t key, const void *value) { return current->values[key] = (void *)value, 0; }

static _Noreturn void wait_for_ever(void) {
  fputs("A thread waits for another one, and here threads run one after another: use one thread.\n", stderr);
  abort();
}
int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex) { wait_for_ever(); }
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *until) {
  clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, until, NULL);
  return ETIMEDOUT;
}

#define SUCCEEDS(name, ...) int pthread_##name(__VA_ARGS__) { return 0; }
SUCCEEDS(attr_init, pthread_attr_t *a)
SUCCEEDS(attr_destroy, pthread_attr_t *a)
SUCCEEDS(attr_setstacksize, pthread_attr_t *a, size_t size)
SUCCEEDS(attr_setdetachstate, pthread_attr_t *a, int state)
SUCCEEDS(mutexattr_init, pthread_mutexattr_t *a)
SUCCEEDS(mutexattr_destroy, pthread_mutexattr_t *a)
SUCCEEDS(mutexattr_settype, pthread_mutexattr_t *a, int type)
SUCCEEDS(mutex_init, pthread_mutex_t *m, const pthread_mutexattr_t *a)
SUCCEEDS(mutex_destroy, pthread_mutex_t *m)
SUCCEEDS(mutex_lock, pthread_mutex_t *m)
SUCCEEDS(mutex_trylock, pthread_mutex_t *m)
SUCCEEDS(mutex_unlock, pthread_mutex_t *m)
SUCCEEDS(rwlock_init, pthread_rwlock_t *l, const pthread_rwlockattr_t *a)
SUCCEEDS(rwlock_destroy, pthread_rwlock_t *l)
SUCCEEDS(rwlock_rdlock, pthread_rwlock_t *l)
SUCCEEDS(rwlock_wrlock, pthread_rwlock_t *l)
SUCCEEDS(rwlock_unlock, pthread_rwlock_t *l)
SUCCEEDS(cond_init, pthread_cond_t *c, const pthread_condattr_t *a)
SUCCEEDS(cond_destroy, pthread_cond_t *c)
SUCCEEDS(cond_signal, pthread_cond_t *c)
SUCCEEDS(cond_broadcast, pthread_cond_t *c)
