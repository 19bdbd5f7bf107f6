"""Paxos for each slot, without a leader. Its one mistake is that it stores no promises."""
from kit import Process


class Node(Process):
    def on_start(self, records):
        self.accepted = {r["slot"]: r["pair"] for r in records if "pair" in r}
        self.promised = {slot: pair[0] for slot, pair in self.accepted.items()}
        self.top = max([r["ballot"] for r in records], default=0)
        self.chosen, self.pending, self.attempt = [], [], None
        self.set_timer("tick", 70 + 13 * self.id)

    def spread(self, m):
        for p in self.nodes:
            self.send(p, m)

    def on_request(self, value):
        self.pending.append(value)
        self.bid()

    def on_timer(self, name):
        self.set_timer("tick", 70 + 13 * self.id)
        self.spread({"type": "Have", "slot": len(self.chosen)})
        self.bid()

    def bid(self):
        slot = len(self.chosen)
        values = [v for v in self.pending if v not in self.chosen] + self.accepted.get(slot, [])[1:]
        if values:
            self.top = self.top // 10 * 10 + 10 + self.id
            self.attempt, self.best, self.votes = ("Promise", slot, self.top), [0, values[0]], set()
            m = {"type": "Prepare", "slot": slot, "ballot": self.top}
            self.store(m, lambda: self.spread(m))

    def on_message(self, sender, m):
        kind, slot, ballot = m["type"], m["slot"], m.get("ballot", 0)
        self.top = max(self.top, ballot)
        if kind == "Have" and slot < len(self.chosen):
            self.send(sender, {"type": "Chosen", "slot": slot, "values": self.chosen[slot:]})
        elif kind == "Chosen" and slot <= len(self.chosen) < slot + len(m["values"]):
            for value in m["values"][len(self.chosen) - slot:]:
                if value not in self.chosen:
                    self.deliver(value)
                self.chosen.append(value)
            self.bid()
        elif kind in ("Prepare", "Accept") and ballot < self.promised.get(slot, 0):
            self.send(sender, dict(m, type="Nack", ballot=self.promised[slot]))
        elif kind == "Prepare":
            self.promised[slot] = ballot
            self.send(sender, dict(m, type="Promise", pair=self.accepted.get(slot, [])))
        elif kind == "Accept":
            self.promised[slot], self.accepted[slot] = ballot, m["pair"]
            self.store(m, lambda: self.send(sender, dict(m, type="Accepted")))
        elif (kind, slot, ballot) == self.attempt:
            self.votes.add(sender)
            self.best = max(self.best, m["pair"])
            if 2 * len(self.votes) > len(self.nodes) and kind == "Promise":
                self.attempt, self.votes = ("Accepted", slot, ballot), set()
                self.spread(dict(m, type="Accept", pair=[ballot, self.best[1]]))
            elif 2 * len(self.votes) > len(self.nodes):
                self.attempt = None
                self.spread({"type": "Chosen", "slot": slot, "values": self.best[1:]})


Node().run()
