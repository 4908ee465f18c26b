"""Runs each line of standard input (try, acquire or release) on a lock, and prints whether the lock is held."""
import sys
from kazoo.client import KazooClient

client = KazooClient(sys.argv[1])
client.start()
lock = client.Lock(sys.argv[2], extra_lock_patterns=sys.argv[3:])
for line in sys.stdin:
    if line == "release\n":
        lock.release()
    else:
        lock.acquire(blocking=line == "acquire\n")
    print("held" if lock.is_acquired else "not held", flush=True)
client.stop()
