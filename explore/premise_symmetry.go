package explore

import (
	"context"
	"slices"
)

// Of states that differ only in the names of symmetric processes, a search goes on from one. So it may drop a
// message in one state, and take the later steps only from an image of that state: the same state under
// another naming. This file adds the images to a graph, which then is that of a search without symmetry.
//
// No value is renamed. An image is found by its fingerprint, once the parts themselves have produced it.

// mirror adds the images of the edges and of the dropped messages, under each naming.
func (x *search) mirror(ctx context.Context, g *graph) {
	if len(x.namings) == 1 {
		return
	}
	searched := slices.Clone(g.states)
	var edges []edge
	for _, l := range searched {
		edges = append(edges, g.nodes[l].edges...)
	}
	// The image of a step may produce the state or the message that the image of another step needs.
	for known := 0; known < x.locals.size()+x.messages.size(); {
		known = x.locals.size() + x.messages.size()
		for _, e := range edges {
			if ctx.Err() != nil {
				return
			}
			x.mirrorEdge(g, e)
		}
	}
	for _, l := range searched {
		x.mirrorDropped(g, l)
	}
}

func (x *search) mirrorEdge(g *graph, e edge) {
	for naming := 1; naming < len(x.namings); naming++ {
		from := x.imageOfState(e.from, naming)
		if from == nil {
			continue
		}
		if in, found := x.imageOfInput(e.in, naming); found {
			g.add(edge{from: from, in: in, step: x.step(from, in), chosen: e.chosen})
		}
	}
}

func (x *search) mirrorDropped(g *graph, l *local) {
	for naming := 1; naming < len(x.namings); naming++ {
		receiver := x.imageOfState(l, naming)
		if receiver == nil {
			continue
		}
		for id, nextCall := range l.dropped {
			if image, found := x.imageOfMessage(id, naming); found {
				g.node(receiver).dropped.add(image, nextCall)
			}
		}
	}
}

// imageOfState is nil if no process has been in that state.
func (x *search) imageOfState(l *local, naming int) *local {
	id, found := x.locals.find(l.hashes[naming])
	if !found {
		return nil
	}
	return x.locals.at(id)
}

func (x *search) imageOfMessage(id uint32, naming int) (image uint32, found bool) {
	return x.messages.find(x.messages.at(id).hashes[naming])
}

func (x *search) imageOfInput(in input, naming int) (image input, found bool) {
	image, found = in, true
	switch in.kind {
	case receive:
		image.a, found = x.imageOfMessage(in.a, naming)
	case lead, suspect:
		image.a = uint32(x.namings[naming][in.a])
	case disk:
		if in.b != dropped {
			image.b, found = x.reads.find(x.reads.at(in.b).hashes[naming])
		}
	default:
	}
	return image, found
}
