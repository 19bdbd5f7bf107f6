package omega

import (
	"slices"

	"paxon/process"
)

// A Part gets an event of its host by implementing one of these interfaces, or process.Listener, or
// process.Turner. A wrapper passes no event on, because each layer gets its own call. An event must bear
// repetition: a wrapper that embeds a *Detector has its methods too.
type (
	// Hinted hears that a process may have crashed, as when its connection ends. Any hint may be false.
	Hinted interface{ Hint(p process.ID) }
	// Resigner hears that its process is about to stop, and must lead no more.
	Resigner interface{ Resign() }
	// Lingerer delays that stop until a successor has taken over. The host bounds the delay.
	Lingerer interface{ Relieved() bool }
	// Watcher hears of each packet, before the packet's part does.
	Watcher interface{ Alive(p process.ID) }
	// Weigher hears the length of each WRITE's value, on links that may have a bandwidth.
	Weigher interface{ Carried(p process.ID, bytes int) }
	// Explainer tells logs and metrics why a former leader is not trusted any more.
	Explainer interface{ WhyLeft(former process.ID) Cause }
)

// Layers is a failure detector and its wrappers, as their host sees them. Each method calls all layers that
// have it, from the inside out.
type Layers struct {
	all []Part
	// These events come for each packet or turn.
	watchers []Watcher
	weighers []Weigher
	turners  []process.Turner
}

// Add adds a layer around the others, unless it is there. It is the Hooks.Built of a host.
func (l *Layers) Add(layer Part) {
	if !slices.ContainsFunc(l.all, func(p Part) bool { return same(p, layer) }) {
		l.all = append(l.all, layer)
		l.watchers, l.weighers, l.turners = those[Watcher](l), those[Weigher](l), those[process.Turner](l)
	}
}

// same is false for values that Go cannot compare.
func same(a, b Part) bool {
	defer func() { _ = recover() }()
	return a == b
}

func those[T any](l *Layers) (found []T) {
	for _, layer := range l.all {
		if t, is := layer.(T); is {
			found = append(found, t)
		}
	}
	return found
}

// Outermost returns the last layer that is a T.
func Outermost[T any](l *Layers) (t T, found bool) {
	for i := len(l.all) - 1; i >= 0 && !found; i-- {
		t, found = l.all[i].(T)
	}
	return t, found
}

// Hint implements Hinted.
func (l *Layers) Hint(p process.ID) {
	for _, layer := range those[Hinted](l) {
		layer.Hint(p)
	}
}

// Resign implements Resigner.
func (l *Layers) Resign() {
	for _, layer := range those[Resigner](l) {
		layer.Resign()
	}
}

// Relieved reports whether each Lingerer is.
func (l *Layers) Relieved() bool {
	return !slices.ContainsFunc(those[Lingerer](l), func(layer Lingerer) bool { return !layer.Relieved() })
}

// Arriving implements process.Listener.
func (l *Layers) Arriving(from process.ID) {
	for _, layer := range l.all {
		if listener, is := layer.(process.Listener); is {
			listener.Arriving(from)
		}
	}
}

// Alive implements Watcher.
func (l *Layers) Alive(p process.ID) {
	for _, layer := range l.watchers {
		layer.Alive(p)
	}
}

// Carried implements Weigher.
func (l *Layers) Carried(p process.ID, bytes int) {
	for _, layer := range l.weighers {
		layer.Carried(p, bytes)
	}
}

// Turn implements process.Turner.
func (l *Layers) Turn() {
	for _, layer := range l.turners {
		layer.Turn()
	}
}
