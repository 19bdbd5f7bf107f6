package teachcmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"

	"paxon/command/internal/cli"
	"paxon/internal/tooling/course"
	"paxon/teach/page"
)

// Run carries out the command. The goroutine of main calls it, because that stack shows the source.
func (o *Options) Run(ctx context.Context, out, progress io.Writer) error {
	if err := cmp.Or(o.checkCombination(), o.checkValues()); err != nil {
		return err
	}
	site, err := interruptible(ctx, o.prepare)
	if err != nil {
		return err
	}
	if o.List {
		return list(out, site.Content.Stories)
	}
	describe, stop := cli.Spin(progress)
	describe("building the page; the first time may take a minute")
	site.Engine, err = o.engine(ctx)
	stop()
	if err != nil {
		return err
	}
	if o.Out == "" {
		return page.NewServer(site).ListenAndServe(ctx, page.Listening{
			Port: o.Port, Fallback: o.given("port") == "", Browser: !o.NoBrowser, Note: o.Note,
			Ready: func(url string) { announce(out, url, "The page is at %s\nCtrl-C stops the server.\n") },
		})
	}
	if err := site.Write(o.Out); err != nil {
		return err
	}
	if err := course.RemoveStale(o.Out, site.Extra); err != nil {
		return err
	}
	announce(out, filepath.Join(o.Out, "index.html"), "Open %s in a browser. It needs no network.\n")
	return nil
}

// prepare returns the site without its engine. It finds mistakes in the input before anything is built.
func (o *Options) prepare() (site page.Site, err error) {
	kit, err := o.course()
	if err != nil {
		return site, err
	}
	c := &site.Content
	if *c, err = o.content(); err != nil || o.List {
		return site, err
	}
	if c.Start, err = o.Fragment(c.Stories); err != nil {
		return site, &cli.UsageError{Err: err}
	}
	if *c, site.Extra, err = kit.Make(*c); err != nil {
		return site, fmt.Errorf("make the slides and the handout: %w", err)
	}
	return site, nil
}

// interruptible abandons the work when the context ends. Replays and reads take no context.
func interruptible(ctx context.Context, work func() (page.Site, error)) (page.Site, error) {
	var site page.Site
	done := make(chan error, 1)
	go func() {
		var err error
		site, err = work()
		done <- err
	}()
	select {
	case err := <-done:
		return site, err
	case <-ctx.Done():
		return page.Site{}, ctx.Err()
	}
}

// announce prints the place of the page: in a sentence on a terminal, and alone for a script.
func announce(out io.Writer, place, sentence string) {
	if cli.Terminal(out) == nil {
		sentence = "%s\n"
	}
	cli.Say(out, sentence, place)
}
