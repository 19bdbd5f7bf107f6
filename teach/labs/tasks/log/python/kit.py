"""The plumbing of one process: it reads events, calls your handlers, and writes the answers."""

import faulthandler
import json
import os
import random
import sys


class Process:
    """Derive your class from this one, and write the methods on_*.

    self.id      the number of this process, from 1
    self.nodes   the numbers of all processes, with self.id
    self.others  the same, without self.id
    self.now     the time in milliseconds

    The module random is seeded for you.
    """

    def on_start(self, records):
        """The first event. The records are the durable ones of earlier lives, the oldest first."""

    def on_request(self, value):
        """A client wants a string in the log."""

    def on_message(self, sender, body):
        """A message has arrived."""

    def on_timer(self, name):
        """A timer has run out."""

    def send(self, to, body):
        """Sends a dict at once. JSON turns its tuples into lists, and its keys into strings."""
        self.__add("send", {"to": to, "body": body})

    def store(self, record, then=None):
        """Begins to append a dict to the disk. Calls then() when it and all earlier ones are durable."""
        self.__add("store", record)
        self.__waiting.append(then)

    def set_timer(self, name, milliseconds):
        """Calls on_timer(name) once, after that time. It replaces a timer of the same name."""
        self.__add("timers", {"name": name, "after": milliseconds})

    def cancel_timer(self, name):
        self.__add("timers", {"name": name})

    def deliver(self, value):
        """Hands the next value of the log to the application."""
        self.__add("deliver", value)

    def log(self, *things):
        """Use it in place of print. The verdict shows the line in its step."""
        self.__add("log", " ".join(map(str, things)))

    def __add(self, key, item):
        # The item becomes text now, so a later change of it has no effect. JSON has no inf or nan.
        self.__answer.setdefault(key, []).append(json.dumps(item, allow_nan=False))

    def run(self):
        """Answers events until the input ends."""
        faulthandler.register(15, chain=True)  # A process that hangs gets SIGTERM, and then says where it is.
        self.__waiting = []
        for line in sys.stdin:
            event = json.loads(line)
            self.now, self.__answer, kind = event["now"], {}, event["event"]
            if kind == "message":
                self.on_message(event["from"], event["body"])
            elif kind == "timer":
                self.on_timer(event["name"])
            elif kind == "request":
                self.on_request(event["value"])
            elif kind == "stored":
                then = self.__waiting.pop(0)
                if then:
                    then()
            elif kind == "start":
                self.id, self.nodes = event["id"], event["nodes"]
                self.others = [p for p in self.nodes if p != self.id]
                random.seed(event["seed"])
                self.on_start(event["records"])
            lists = "".join(',"%s":[%s]' % (key, ",".join(items)) for key, items in self.__answer.items())
            sys.stdout.write('{"step":%d%s}\n' % (event["step"], lists))
            sys.stdout.flush()
        os._exit(0)
