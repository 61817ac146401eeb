"""Shared code of the Python group members; see group-member.ts."""
import select
import sys
import time

bootstrap, group, topic = sys.argv[1:4]


def say(event, partitions):
    print(int(time.time() * 1000), event, ",".join(str(partition) for partition in partitions), flush=True)


def read(partition, first, last):
    print(int(time.time() * 1000), "read", partition, first, last, flush=True)


def uncommitted(error):
    print(int(time.time() * 1000), "uncommitted", type(error).__name__, flush=True)


def stays():
    return not select.select([sys.stdin], [], [], 0)[0]
