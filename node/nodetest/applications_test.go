package nodetest_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// race is an application. It keeps the first runner to finish, and how many have finished.
type race struct {
	node *node.Node
	file *int // The process's file, nil if it has none.

	mu     sync.Mutex
	result result
	next   tob.Position
	early  string // A runner that counts as finished before the message was delivered.
}

type result struct {
	First string
	Count int
}

// finish broadcasts that a runner has finished.
func (r *race) finish(runner string) error {
	_, err := r.node.Broadcast(context.Background(), []byte(runner))
	return err
}

func (r *race) apply(d node.Delivery) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.next.Less(d.Next()) {
		r.next = d.Next()
	}
	if runner := string(d.Payload); runner != r.early {
		r.comesIn(runner)
	}
}

func (r *race) applyAll(some []node.Delivery) {
	for _, d := range some {
		r.apply(d)
	}
}

func (r *race) comesIn(runner string) {
	if r.result.First == "" {
		r.result.First = runner
	}
	r.result.Count++
	if r.file != nil {
		*r.file++
		r.result.Count = *r.file
	}
}

func (r *race) read(at tob.Position) (result, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !at.Less(r.next) {
		return result{}, errors.New("a runner is not in yet")
	}
	return r.result, nil
}

// follow applies the deliveries of the process, several at a time.
func (r *race) follow(apply func(some []node.Delivery)) {
	cursor := r.node.Cursor(tob.Position{})
	for {
		some, err := cursor.Next()
		if err == nil && len(some) == 0 {
			err = cursor.Wait(context.Background())
		}
		if err != nil {
			return
		}
		apply(some)
	}
}

// testRace requires that all processes agree after a partition, a kill and a stop.
func testRace(t testing.TB, open func(n *node.Node) *race, finish func(r *race, runner string) error) {
	t.Helper()
	races := map[process.ID]*race{}
	c := nodetest.New(t, nodetest.Config{Started: func(n *node.Node) { races[n.ID()] = open(n) }})
	results := func(at tob.Position) (all []result) {
		for _, id := range c.Processes() {
			c.Eventually(func() error {
				r, err := races[id].read(at)
				if err == nil {
					all = append(all, r)
				}
				return err
			})
		}
		return all
	}
	c.Isolate(1)
	late := make(chan error)
	go func() { late <- finish(races[1], "ann") }()
	if err := finish(races[2], "bea"); err != nil {
		t.Errorf("bea has not come in: %v", err)
	}
	c.Heal()
	if err := <-late; err != nil {
		t.Errorf("ann has not come in: %v", err)
	}
	results(c.Broadcast(2, []byte("cleo")))
	c.Kill(2)
	c.Stop(3)
	c.Start()
	if all := results(c.Broadcast(2, []byte("dora"))); all[0] != all[1] || all[1] != all[2] {
		t.Errorf("the processes disagree: %v", all)
	}
}

func TestApplicationsThatAreWrongAreFound(t *testing.T) {
	files := map[process.ID]*int{1: new(int), 2: new(int), 3: new(int)}
	for name, test := range map[string]struct {
		// open is called at each start of a process, and finish when a runner finishes.
		open   func(n *node.Node) *race
		finish func(r *race, runner string) error
		wrong  bool
	}{
		"sound": {open: inOrder, finish: (*race).finish},
		"applies what is its own before it is delivered": {
			open: inOrder, wrong: true,
			finish: func(r *race, runner string) error {
				r.mu.Lock()
				r.early = runner
				r.comesIn(runner)
				r.mu.Unlock()
				return r.finish(runner)
			},
		},
		"replays the newest first": {open: replayingBackward(), finish: (*race).finish, wrong: true},
		"counts in a file what it reads again": {
			finish: (*race).finish, wrong: true,
			open: func(n *node.Node) *race {
				r := &race{node: n, file: files[n.ID()]}
				go r.follow(r.applyAll)
				return r
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				found := outcome(func(t testing.TB) {
					t.Helper()
					testRace(t, test.open, test.finish)
				})
				if test.wrong {
					require.Contains(t, found, "the processes disagree: [{")
				} else {
					require.Equal(t, "passed", found)
				}
			})
		})
	}
}

func inOrder(n *node.Node) *race {
	r := &race{node: n}
	go r.follow(r.applyAll)
	return r
}

// replayingBackward opens applications that apply their history backward after a restart. They wait for
// its three runners, because chance decides how many deliveries come at once.
func replayingBackward() func(n *node.Node) *race {
	started := map[process.ID]bool{}
	return func(n *node.Node) *race {
		if !started[n.ID()] {
			started[n.ID()] = true
			return inOrder(n)
		}
		r := &race{node: n}
		var history []node.Delivery
		go r.follow(func(some []node.Delivery) {
			for _, d := range some {
				d.Payload = slices.Clone(d.Payload)
				history = append(history, d)
				if len(history) > 3 {
					r.apply(d)
				} else if len(history) == 3 {
					slices.Reverse(history)
					r.applyAll(history)
				}
			}
		})
		return r
	}
}
