package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"os/signal"
	"strconv"

	"paxon/node/stream"
	"paxon/process"
	"paxon/seasons/table"
)

const processes = 3

func main() {
	log.SetFlags(0)
	if len(os.Args) != 3 {
		log.Print("usage: sequencer DIR format|1|2|3")
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx, os.Args[1], os.Args[2], os.Stdin, os.Stdout)
	if stop(); err != nil {
		log.Fatal(err)
	}
}

// run formats the directory, or runs a process until ctx ends.
func run(ctx context.Context, dir, verb string, in io.Reader, out io.Writer) error {
	if verb == "format" {
		return stream.Format(dir, processes, stream.DefaultRing)
	}
	id, err := strconv.ParseUint(verb, 10, 32)
	if err != nil {
		return fmt.Errorf("%q: expected format, or a process from 1 to %d", verb, processes)
	}
	lines := log.New(out, "", 0)
	s, err := stream.Open(stream.Config{
		Dir: dir, Processes: processes, Process: process.ID(id),
		LeaderChanged: func(p process.ID) { lines.Printf("%v leads", p) },
		Deliver: func(e table.Entry) {
			if e.Missed > 0 {
				lines.Printf("%d bytes are missing here", e.Missed)
			}
			lines.Printf("%d %s", e.At, e.Payload)
		},
	})
	if err != nil {
		return err
	}
	go func() {
		for input := bufio.NewScanner(in); input.Scan(); {
			if _, err := s.Broadcast(ctx, input.Bytes()); err != nil {
				lines.Print(err)
			}
		}
	}()
	select {
	case <-ctx.Done():
		return s.Close()
	case <-s.Done():
		return s.Err()
	}
}
