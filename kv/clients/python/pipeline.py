"""Sends the commands of standard input as one pipeline, and prints a line for each answer."""
import sys

import redis

pipeline = redis.Redis(port=int(sys.argv[1])).pipeline(transaction=False)
for line in sys.stdin:
    pipeline.execute_command(*line.split())
for answer in pipeline.execute(raise_on_error=False):
    print(repr(answer))
