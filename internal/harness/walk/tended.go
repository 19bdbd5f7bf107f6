package walk

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"paxon/node"
	"paxon/process"
)

const (
	replaceAfter = 20 * time.Second
	longWait     = replaceAfter + 5*time.Second
	// lapse is the least time for which a process is unheard before the cluster may give it up. A successor
	// waits for eight times suspect.
	lapse = 7 * suspect
	// joinTime has room for that wait, and for a member that does not answer.
	joinTime = 40 * time.Second
)

// canTend is can for the kinds of tended walks.
func (o *operator) canTend(s Step) bool {
	fresh := s.Q == o.fresh() && s.Q <= lastID
	works := func(id process.ID) bool { return slices.Contains(o.staying(), id) && o.hosts[id].proven }
	calm := o.steady()
	two := calm && len(o.now.Acceptors()) > 2 && s.P != s.Q && works(s.P) && works(s.Q)
	switch s.Do {
	case Join:
		return fresh && (s.N < TooOld || o.Subject == Machine)
	case Rejoin:
		namesake := func(h *host) bool { return h.name == o.hosts[s.P].name && !h.gone }
		return fresh && o.hosts[s.P] != nil && !slices.ContainsFunc(o.all(), namesake)
	case Cut:
		return two
	case Partition, Pause:
		return calm && works(s.P) && (s.Q == 0 || s.Q != s.P && works(s.Q)) &&
			o.quorum(o.now.Members, func(h *host) bool { return h.id != s.P && h.id != s.Q })
	case Block: // A snapshot would wait for the machine's lock, and virtual time would stand still.
		return two && o.Subject == Machine && !o.Retain && !o.Slow
	case Mend:
		return o.troubled()
	default:
		return true
	}
}

// tend carries out such a step.
func (o *operator) tend(s Step) {
	some := without([]process.ID{s.P, s.Q}, 0)
	switch s.Do {
	case Join:
		h := o.newHost(s.Q)
		h.joins, h.joiner = true, s.N
		o.join(h)
	case Rejoin:
		h, old := o.newHost(s.Q), o.hosts[s.P]
		if h.joins, h.name, h.address = true, old.name, old.address; old.joiner < TooOld {
			h.joiner = old.joiner
		}
		o.join(h)
	case Cut:
		o.cut = some
		o.cluster.Cut(s.P, s.Q)
		o.cluster.Cut(s.Q, s.P)
	case Partition:
		o.cluster.Isolate(some...)
		for _, id := range some {
			o.hosts[id].isolated = true
			o.hosts[id].fade()
		}
	case Mend:
		o.mend()
	case Pause:
		o.pause(some)
	case Block:
		o.block(o.hosts[s.P], o.hosts[s.Q])
	default:
		o.wait(time.Now())
	}
}

// join starts a newcomer. The operator gives it up if no member admits it.
func (o *operator) join(h *host) {
	due := o.steady()
	err := o.cluster.TryStart(h.id)
	if err != nil && due {
		fail(Ends, "%v cannot join, although the cluster serves: %v", h.id, err)
	}
	if h.gone = err != nil; h.gone {
		h.faded = time.Now().Add(-joinTime) // It may have been admitted.
	}
}

// name adds what a tended walk needs to the configuration of a start.
func (o *operator) name(h *host, c *node.Config) {
	if c.Name, c.ReplaceAfter = h.name, replaceAfter; !h.joins {
		return
	}
	c.Cluster, c.Peers, c.Addresses, c.Join, c.JoinAs = "", nil, nil, false, h.address
	role, asked := map[int]string{AsSpare: node.RoleSpare, AsLearner: node.RoleLearner}[h.joiner], 0
	c.Joining = node.Joining{Role: role, Timeout: joinTime}
	c.Joining.Ask = func(ctx context.Context, a node.Applicant) (node.Ticket, error) {
		members := o.those(o.now.Members, (*host).able)
		if asked++; len(members) == 0 {
			return node.Ticket{}, errors.New("no member runs")
		}
		return o.hosts[members[asked%len(members)]].program.Node().Admit(ctx, a)
	}
}

func (o *operator) mend() {
	o.cluster.Heal()
	o.cut = nil
	for _, h := range o.all() {
		h.isolated = false
	}
}

// wait watches the cluster until longWait has passed since a time.
func (o *operator) wait(since time.Time) {
	for ; time.Since(since) < longWait; time.Sleep(2 * heartbeat) {
		o.look()
	}
}

// pause holds up the event loops of some processes, and judges the others meanwhile.
func (o *operator) pause(ids []process.ID) {
	begun, over := time.Now(), make(chan struct{})
	var resumes []func()
	defer func() {
		close(over)
		for _, resume := range resumes {
			resume()
		}
		for _, id := range ids {
			o.hosts[id].paused = false
		}
	}()
	for _, id := range ids {
		h := o.hosts[id]
		h.program.Node().Post(func() { <-over })
		resumes = append(resumes, o.witness.pause(id))
		h.paused = true
		h.fade()
	}
	o.judge(false)
	o.wait(begun)
}

// block makes one machine block, restarts another process, and judges the others meanwhile.
func (o *operator) block(stuck, restarted *host) {
	r, _ := stuck.program.(*replica)
	stuck.blocked = true
	defer func() { stuck.blocked = false }()
	defer r.list.block()()
	time.Sleep(2 * jobPause)
	o.stop(restarted)
	o.start(restarted)
	o.judge(false)
}

// fade notes that the others cannot hear a process from now on.
func (h *host) fade() { h.faded = cmp.Or(h.faded, time.Now()) }

// troubled reports whether a link is cut, or a process is paused or blocked.
func (s *site) troubled() bool {
	return s.cut != nil || slices.ContainsFunc(s.all(), func(h *host) bool {
		return h.isolated || h.paused || h.blocked
	})
}

// chiefs returns the leader and the holder of the last term, as the last look has shown them. Either may be
// 0.
func (o *operator) chiefs() (leader, holder process.ID) {
	if h := o.taker(0); h != nil {
		leader = h.status.Leader
	}
	return leader, o.jobs.holder()
}

// judgeVoters judges OW6 and OW8 for a new configuration.
func (o *operator) judgeVoters() {
	voters := o.now.Members
	if o.variant.demotes() {
		voters = o.now.Goal()
	}
	if len(voters) < o.wanted {
		fail(Voters, "the voters are %v: expected %d", voters, o.wanted)
	}
	if unable := o.those(o.now.Members, (*host).unable); len(unable) > 0 {
		fail(Able, "%v votes, and cannot run the machine", unable[0])
	}
}

func (h *host) unable() bool { return h.joiner >= TooOld }

// untended returns what the cluster has still to do for the processes that run, or nil.
func (o *operator) untended() error {
	c := o.now
	held := c.Target != nil && len(c.Joiners()) == 0 // No automatic edit completes a removal that waits.
	down := o.those(c.Members, func(h *host) bool { return !h.runs() })
	for _, h := range o.all() {
		succeeds := len(o.those(down, func(old *host) bool { return old.name == h.name })) > 0
		switch waits := !slices.Contains(slices.Concat(c.Goal(), c.Members), h.id) && !h.commanded && !held; {
		case !h.runs() || slices.Contains(c.Retired, h.id):
		case h.unable():
			return fmt.Errorf("%v has not found out that it cannot run the machine", h.id)
		case c.Home(h.id).Label.Name != h.name:
			return fmt.Errorf("%v has not announced its name", h.id)
		case waits && h.joins && (succeeds || h.joiner == AsMember):
			return fmt.Errorf("%v has not got its vote", h.id)
		case waits && h.joiner == AsSpare && len(down) > 0:
			return fmt.Errorf("the spare %v has not replaced one of %v", h.id, down)
		}
	}
	return nil
}
