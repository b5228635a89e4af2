// Gives each task the writable folders as the container began with them. No other process may exist meanwhile.
#pragma once
#include "system.h"

/** Twice the number of sent files that a worker copies: sdk/src/node/containers/sent-files.ts. */
enum { MAX_ORIGINALS = 2000 };
/** The time that deleting takes counts as the next task's, so more than this is left to the container's removal. */
enum { MAX_LEFT_ENTRIES = 1000, MAX_LEFT_BYTES = 64 << 20, MAX_DEPTH = 32 };
enum { BLOCK_BYTES = 512, UTIME_OMIT = (1 << 30) - 2 };

/** When a task's files are deleted. */
enum cleaning {
  /** They end the container. */
  NEVER,
  /** They would count as the next task's memory. */
  BEFORE_REPLY,
  /** The worker reads or measures them after the reply. */
  BEFORE_NEXT_TASK,
};

struct root {
  const char *path;
  enum cleaning cleaning;
  /** The number of entries that it began with, including itself. */
  size_t original_count;
};

static struct root roots[] = {
    {.path = "/out", .cleaning = BEFORE_NEXT_TASK},
    {.path = "/tmp", .cleaning = BEFORE_NEXT_TASK},
    {.path = "/dev/shm", .cleaning = BEFORE_REPLY},
    {.path = "/dev/mqueue", .cleaning = BEFORE_REPLY},
    {.path = "/checkpoint", .cleaning = NEVER},
};
enum { ROOT_COUNT = sizeof roots / sizeof *roots };

/** If /out is an overlay, it may be huge, and this folder has what tasks have changed in it. */
static const char OVERLAY_CHANGES[] = "/run/conun-changes";

/** A file or folder that the container began with. Its path and its stamp are hashes. */
struct original {
  uint64_t path, stamp;
  struct moment modified;
};

static struct original originals[MAX_ORIGINALS];
static size_t original_count;

enum purpose { RECORD, INSPECT, CLEAN };

struct walk {
  enum purpose purpose;
  enum cleaning cleaning;
  /** What it has found so far. */
  size_t originals, left_entries, left_bytes;
};

static bool is_folder(const struct status *status) { return (status->mode & S_IFMT) == S_IFDIR; }

/** Differs after any change to an entry, except to the list of a folder. `folder` is its descriptor, if it is one. */
static uint64_t stamp_of(const struct status *status, long folder) {
  uint64_t stamp = EMPTY_HASH;
  stamp = hash_number(stamp, status->inode);
  stamp = hash_number(stamp, status->mode);
  stamp = hash_number(stamp, status->attributes);
  if (is_folder(status)) {
    // A folder that has grown stays large, which counts towards the disk limit.
    stamp = hash_number(stamp, status->blocks);
    // An access control list is an extended attribute.
    return hash_number(stamp, call(FLISTXATTR, folder, 0, 0));
  }
  stamp = hash_number(stamp, status->size);
  stamp = hash(stamp, &status->modified, sizeof status->modified);
  return hash(stamp, &status->changed, sizeof status->changed);
}

static const struct original *find_original(uint64_t path) {
  for (size_t at = 0; at < original_count; at++) {
    if (originals[at].path == path) return &originals[at];
  }
  return nullptr;
}

/** Counts an entry that a task has made. Returns whether it can be deleted. */
static bool count_left(struct walk *walk, const struct status *status) {
  // To read an entry without these permissions, a rootless worker changes the modes of all, including the originals.
  unsigned needed = is_folder(status) ? 0700 : 0600;
  walk->left_entries++;
  walk->left_bytes += status->blocks * BLOCK_BYTES;
  bool is_little = walk->left_entries <= MAX_LEFT_ENTRIES && walk->left_bytes <= MAX_LEFT_BYTES;
  return walk->cleaning != NEVER && is_little && (status->mode & needed) == needed;
}

/** This fails for the folders that belong to a worker that is root, whose time is arbitrary anyway. */
static void restore_time(long folder, struct moment modified) {
  struct status status;
  if (!read_status(folder, "", &status)) return;
  // Setting the same time would still write to the disk.
  if (status.modified.seconds == modified.seconds && status.modified.nanoseconds == modified.nanoseconds) return;
  const long times[] = {0, UTIME_OMIT, modified.seconds, modified.nanoseconds};
  call(UTIMENSAT, folder, 0, (long)times);
}

static bool visit(struct walk *walk, long parent, const char *name, uint64_t parent_path, int depth);

static bool visit_entries(struct walk *walk, long folder, uint64_t path, int depth) {
  struct listing listing;
  begin_listing(&listing, folder);
  for (const char *name; (name = next_name(&listing)) != nullptr;) {
    if (!visit(walk, folder, name, path, depth + 1)) return false;
  }
  return listing.size == 0;
}

/** Returns false if an original has changed, or if an entry cannot be deleted. */
static bool visit(struct walk *walk, long parent, const char *name, uint64_t parent_path, int depth) {
  struct status status;
  if (depth > MAX_DEPTH || !read_status(parent, name, &status)) return false;
  long folder = is_folder(&status) ? open_file(parent, name, O_RDONLY) : -1;
  uint64_t path = hash(parent_path, name, span(name, '\0') + 1);
  uint64_t stamp = stamp_of(&status, folder);
  bool is_recorded = walk->purpose == RECORD && (walk->cleaning != NEVER || depth == 0);
  if (is_recorded && original_count < MAX_ORIGINALS) {
    originals[original_count++] = (struct original){path, stamp, status.modified};
  }

  const struct original *original = find_original(path);
  if (original != nullptr) walk->originals++;
  bool is_fit = original != nullptr ? original->stamp == stamp : count_left(walk, &status);
  if (is_folder(&status)) {
    is_fit = is_fit && visit_entries(walk, folder, path, depth);
    if (walk->purpose == CLEAN && original != nullptr) restore_time(folder, original->modified);
    close_file(folder);
  }
  if (!is_fit || walk->purpose != CLEAN || original != nullptr) return is_fit;
  return call(UNLINKAT, parent, (long)name, is_folder(&status) ? AT_REMOVEDIR : 0) == 0;
}

/** Returns the number of entries that are no originals, or -1 if the folder cannot be restored. */
static long walk_root(struct root *root, enum purpose purpose) {
  struct walk walk = {.purpose = purpose, .cleaning = root->cleaning};
  if (!visit(&walk, WORKING_FOLDER, root->path, EMPTY_HASH, 0)) return -1;
  if (purpose == RECORD) root->original_count = walk.originals;
  return walk.originals == root->original_count ? (long)walk.left_entries : -1;
}

/** Returns false if the folders have too many entries to be recorded. */
static bool record_folders() {
  struct status status;
  if (read_status(WORKING_FOLDER, OVERLAY_CHANGES, &status)) {
    roots[0] = (struct root){.path = OVERLAY_CHANGES, .cleaning = NEVER};
  }
  for (size_t at = 0; at < ROOT_COUNT; at++) {
    if (walk_root(&roots[at], RECORD) != 0) return false;
  }
  return true;
}

/** Returns whether the folders whose turn it is are as they were recorded. */
static bool clean_folders(enum cleaning turn) {
  for (size_t at = 0; at < ROOT_COUNT; at++) {
    if (roots[at].cleaning != turn) continue;
    long deleted = walk_root(&roots[at], CLEAN);
    // Some file systems skip entries of a folder that shrinks while it is listed.
    if (deleted != 0 && (deleted < 0 || walk_root(&roots[at], INSPECT) != 0)) return false;
  }
  return true;
}

/** Cleans the folders that the worker does not read. Returns whether the others can be cleaned later. */
static bool leave_folders() {
  for (size_t at = 0; at < ROOT_COUNT; at++) {
    if (roots[at].cleaning != BEFORE_REPLY && walk_root(&roots[at], INSPECT) < 0) return false;
  }
  return clean_folders(BEFORE_REPLY);
}
