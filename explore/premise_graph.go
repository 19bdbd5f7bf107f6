package explore

import (
	"context"
	"slices"

	"paxon/process"
)

// drops has dropped messages, by number. Each comes with the first of Model.Calls that its receiver could
// still make afterwards. A part may return to the state before a call, but that call does not come again.
type drops map[uint32]uint32

// add reports whether the message is new, or more calls can follow it than were known.
func (d drops) add(id, nextCall uint32) bool {
	if known, has := d[id]; has && known <= nextCall {
		return false
	}
	d[id] = nextCall
	return true
}

// drop records that a filter has dropped a message while its receiver was in this state.
func (l *local) drop(id, nextCall uint32) {
	l.dropping.Lock()
	defer l.dropping.Unlock()
	if l.dropped == nil {
		l.dropped = drops{}
	}
	l.dropped.add(id, nextCall)
}

// graph has the states and steps of single processes that a search has covered so far.
type graph struct {
	states []*local // The keys of nodes, in a fixed order.
	nodes  map[*local]*node
	anew   bool // Model.Anew.
	// announcements has the inputs by which the search has told processes of restarts.
	announcements map[restart]input
}

// restart is a new incarnation, and a process that may hear of it.
type restart struct {
	of          process.ID
	incarnation process.Incarnation
	hearer      process.ID
}

// node is what a graph knows of one state.
type node struct {
	edges   []edge
	dropped drops // The messages that were dropped in this state, or on a way to it.
}

// stepBy is nil if the search has not given the input in this state.
func (n *node) stepBy(in input) *step {
	for _, e := range n.edges {
		if e.in == in {
			return e.step
		}
	}
	return nil
}

// edge is a step from a state.
type edge struct {
	from *local
	in   input
	step *step
	// chosen is false for a step that only scripts take. A script loses all earlier messages.
	chosen bool
}

// newGraph makes the graph of a search. If the context ends, the graph is incomplete.
func (x *search) newGraph(ctx context.Context) *graph {
	g := &graph{nodes: map[*local]*node{}, anew: x.model.Anew}
	for _, l := range x.locals.all() {
		for _, in := range l.inputs() {
			s := l.steps[in]
			if uses := s.uses.Load(); uses != 0 {
				g.add(edge{from: l, in: in, step: s, chosen: uses&byChoice != 0})
			}
		}
		for id, nextCall := range l.dropped {
			g.node(l).dropped.add(id, nextCall)
		}
	}
	x.mirror(ctx, g)
	g.passOnDropped(ctx)
	g.announcements = x.announcementsIn(g)
	return g
}

func (x *search) announcementsIn(g *graph) map[restart]input {
	all := map[restart]input{}
	for _, l := range g.states {
		for _, e := range g.nodes[l].edges {
			if e.in.kind != receive || !e.chosen {
				continue
			}
			if m := x.messages.at(e.in.a); m.body == nil {
				all[restart{m.from, m.incarnation, m.to}] = e.in
			}
		}
	}
	return all
}

// node is that of a state, which it adds if necessary.
func (g *graph) node(l *local) *node {
	if g.nodes[l] == nil {
		g.nodes[l] = &node{dropped: drops{}}
		g.states = append(g.states, l)
	}
	return g.nodes[l]
}

// add adds an edge with both of its states, unless the graph has it.
func (g *graph) add(e edge) {
	from := g.node(e.from)
	if !slices.Contains(from.edges, e) {
		from.edges = append(from.edges, e)
		g.node(e.step.to)
	}
}

// passOnDropped adds the dropped messages of each state to those of all later states.
func (g *graph) passOnDropped(ctx context.Context) {
	for _, l := range g.states {
		if ctx.Err() != nil {
			return
		}
		for id := range g.nodes[l].dropped {
			g.passOn(id, g.nodes[l])
		}
	}
}

func (g *graph) passOn(id uint32, from *node) {
	for _, e := range from.edges {
		to := g.nodes[e.step.to]
		nextCall, possible := g.callAfter(e, from.dropped[id])
		if possible && to.dropped.add(id, nextCall) {
			g.passOn(id, to)
		}
	}
}

// callAfter gives the first call that is left after an edge, and reports whether the search can choose the
// edge.
func (g *graph) callAfter(e edge, nextCall uint32) (after uint32, possible bool) {
	switch {
	case !e.chosen:
		return 0, false
	case e.in.kind == call:
		return e.in.a + 1, e.in.a >= nextCall
	case e.in.kind == crash && g.anew:
		return 0, true
	}
	return nextCall, true
}
