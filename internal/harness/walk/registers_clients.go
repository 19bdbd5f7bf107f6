package walk

import (
	"context"
	"fmt"
	"strings"
	"time"

	"paxon/internal/tooling/bandwidth"
	"paxon/process"
)

const (
	// commandTime is the store's default of commandTimeout.
	commandTime = 2 * time.Second
	// hoardTime is how long the values of a Flood fill a thin link. Two copies outlast a backup's time-out.
	hoardTime = 6 * time.Second
)

// command runs a command at a process, which has commandTime for it.
func (o registerRules) command(p *host, what string, run func(context.Context, acceptor) error) error {
	ctx, cancel := o.within(commandTime)
	defer cancel()
	if err := run(ctx, p.acceptor()); err != nil {
		return fmt.Errorf("%v answers no %s in %v: %w", p.id, what, commandTime, err)
	}
	return nil
}

func (o registerRules) write(p *host, _ int) error { return o.append(p) }

// append appends a new value to the shared key. It is safe for concurrent use.
func (o registerRules) append(p *host) error {
	return o.command(p, "write", func(ctx context.Context, a acceptor) error {
		value := o.newValue()
		at, err := a.write(ctx, []byte(value))
		if err == nil {
			o.mu.Lock()
			defer o.mu.Unlock()
			o.ledger.acknowledge(at, value)
		}
		return err
	})
}

func (o registerRules) read(p *host) (v view, err error) {
	err = o.command(p, "read", func(ctx context.Context, a acceptor) error {
		v, err = a.read(ctx)
		return err
	})
	return v, err
}

func (o registerRules) put(p *host, key, value string) error {
	return o.command(p, "write", func(ctx context.Context, a acceptor) error {
		return a.put(ctx, key, value)
	})
}

// flood stores long values. The links have no limit meanwhile, which saves real time.
func (o registerRules) flood(p *host, size int) {
	o.limit(0)
	for range int(o.Thin.Bytes()*hoardTime.Seconds()) / size {
		key := "long " + o.newValue()
		demand(Serves, o.put(p, key, key+strings.Repeat(".", size-len(key))), "in a flood")
	}
	time.Sleep(glance)
	o.limit(o.Thin)
}

func (o registerRules) limit(rate bandwidth.Rate) {
	for _, id := range o.cluster.Processes() {
		if o.Thin > 0 {
			o.cluster.Limit(id, int64(rate), int64(rate))
		}
	}
}

// unhindered judges OW12 and OW15 during some work in a calm cluster. Each process but one that leaves has a
// client with a key of its own.
func (o registerRules) unhindered(leaving process.ID, work func()) {
	at := o.where(func(p *host) bool { return o.calm() && o.owes(p) && p.id != leaving })
	write := func(p *host) error {
		return o.command(p, "write", func(ctx context.Context, a acceptor) error {
			value := o.newValue()
			_, err := a.change(ctx, p.id.String(), func(string) string { return value })
			return err
		})
	}
	demand(Ready, o.beside(at, heartbeat, o.unready, func() {
		demand(Unhindered, o.beside(at, heartbeat, write, work), "at a key of its own")
	}), "without a fault")
}

// contend judges OW17. One process reads the shared key, and all others that serve write it.
func (o registerRules) contend(reader process.ID, pause time.Duration) {
	command := func(p *host) error {
		if p.id != reader {
			return o.append(p)
		}
		_, err := o.read(p)
		return err
	}
	lasts := func() { time.Sleep(commandTime * 3 / 2) }
	demand(Fair, o.beside(o.serving(), pause, command, lasts), "at the shared key")
}
