package labcmd

import (
	"context"
	"reflect"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/command/internal/cli"
	"paxon/teach/page"
)

// snapshot is a folder at one moment.
type snapshot struct {
	submission
	problem string // Why it cannot be read.
}

// serve serves the page until the context ends. Judged is the state of the site's verdict.
func (c *checking) serve(ctx context.Context, site page.Site, judged snapshot) error {
	note := func(format string, args ...any) { cli.Say(c.notes, format+"\n", args...) }
	server := page.NewServer(site)
	server.Watch = c.Watch
	server.OnHint = func(number int) {
		c.mutex.Lock()
		defer c.mutex.Unlock()
		if err := openHint(c.Dir, c.hints, number); err != nil {
			note("the hint is not counted: %v", err)
		}
	}
	group, ctx := errgroup.WithContext(ctx)
	ready := func(url string) {
		cli.Say(c.out, "\nThe page is at %s until Ctrl-C.\n", url)
		if c.Watch {
			group.Go(func() error { return c.watch(ctx, server, judged) })
		}
	}
	group.Go(func() error {
		return server.ListenAndServe(ctx,
			page.Listening{Port: c.Port, Browser: !c.NoBrowser, Ready: ready, Note: note})
	})
	return group.Wait()
}

// watch judges after each save. A further save ends the judging of the one before.
func (c *checking) watch(ctx context.Context, server *page.Server, judged snapshot) error {
	for saved := c.nextSave(ctx, judged); ctx.Err() == nil; {
		current, outdate := context.WithCancel(ctx)
		next := make(chan snapshot, 1)
		go func(s snapshot) {
			next <- c.nextSave(current, s)
			outdate()
		}(saved)
		cli.Say(c.out, "\n--- saved at %s\n\n", time.Now().Format(time.TimeOnly))
		if site, err := c.round(current, saved); err == nil {
			server.Update(site)
		} else if current.Err() == nil {
			outdate()
			return err
		}
		saved = <-next
	}
	return nil
}

// nextSave waits until the folder differs from a state, or until the context ends. It polls, which also works
// on the shared folders of virtual machines. A state counts once it was read twice, because editors save in
// steps.
func (c *checking) nextSave(ctx context.Context, known snapshot) snapshot {
	for ticks, last := time.Tick(50*time.Millisecond), known; ; {
		select {
		case <-ctx.Done():
			return known
		case <-ticks:
		}
		s, err := readSubmission(c.Dir)
		now := snapshot{submission: s}
		if err != nil {
			now = snapshot{problem: err.Error()}
		}
		if reflect.DeepEqual(now, last) && !reflect.DeepEqual(now, known) {
			return now
		}
		last = now
	}
}
