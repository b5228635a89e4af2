/** Scripts seed generators with the process id, so theirs follows from the task's seed. The library keeps the snapshot's. */
export const PROCESS_ID = `
process_id, real_getpid = None, os.getpid

def set_process_id(entropy):
    global process_id
    process_id = 2 + int.from_bytes(entropy) % 2**30

def getpid():
    return real_getpid() if is_library(sys._getframe(1)) else process_id

getpid.__module__ = "os"
os.getpid = getpid
`;
