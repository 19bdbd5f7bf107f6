package service

import "time"

// mayRestartAll may erase all servers while no call is open. Without this, nothing before the stage of
// failing servers would need the log.
func (r *run) mayRestartAll() {
	if r.dice.IntN(6) != 0 {
		return
	}
	for _, s := range r.servers {
		r.note(event{kind: suffers, at: s.id, text: "RESTARTS with empty memory"})
		s.boot()
		s.follow()
	}
}

// mayLag may let a server stop applying entries for a while. It still gets requests. Crashes and cuts alone
// show a stale read too rarely.
func (r *run) mayLag() {
	s := r.servers[r.dice.IntN(len(r.servers))]
	if !r.strikes(freshReads, 20) {
		return
	}
	s.resumes = r.now() + r.upTo(3*timeout)
	r.note(event{kind: suffers, at: s.id, text: "LAGS until " + millis(s.resumes)})
}

// mayFail may crash the server, or cut it off from the other servers. It is called after a request, so that
// the fault strikes while the request is on its way through the log.
func (s *server) mayFail() {
	const soon = 8 * time.Millisecond
	r := s.run
	if s.troubled || !r.strikes(failingServers, 10) {
		return
	}
	s.troubled = true
	begin, end := s.crash, s.restart
	if r.dice.IntN(2) == 0 {
		begin, end = s.cutOff, s.reconnect
	}
	r.world.At(r.upTo(soon), begin)
	if s.id != r.doomed {
		r.world.At(soon+r.anyScale(4*timeout, 4), end)
	}
}

func (s *server) crash() {
	s.run.note(event{kind: crashes, at: s.id, text: "CRASHES"})
	s.away = "down since " + millis(s.run.now())
	s.run.world.Crash(s.id)
}

func (s *server) restart() {
	s.run.note(event{kind: restarts, at: s.id, text: "RESTARTS"})
	s.troubled, s.away = false, ""
	s.run.world.Start(s.id)
	s.setLinks()
}

func (s *server) cutOff() {
	s.run.note(event{kind: suffers, at: s.id, text: "is CUT OFF from the other servers"})
	s.away = "cut off from the other servers since " + millis(s.run.now())
	s.setLinks()
}

func (s *server) reconnect() {
	s.run.note(event{kind: suffers, at: s.id, text: "is connected again"})
	s.troubled, s.away = false, ""
	s.setLinks()
}

// setLinks leaves only those links of the server whole whose two ends work.
func (s *server) setLinks() {
	for _, other := range s.run.servers {
		broken := other != s && (s.away != "" || other.away != "")
		s.run.world.Cut(s.id, other.id, broken)
		s.run.world.Cut(other.id, s.id, broken)
	}
}
