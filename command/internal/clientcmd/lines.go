package clientcmd

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
)

const (
	// longestLine is the greatest limit for a message that a process can have.
	longestLine = 16 << 20
	// readBytes is the most that is read at a time. A pipe gives no more.
	readBytes = 64 << 10
	// Reads are joined up to batchLines and batchBytes. Their stream then stays below the 1 MiB that nginx
	// takes by default.
	batchLines = 4096
	batchBytes = 512 << 10
)

var errNoMoreLines = errors.New("the input has ended")

// input is some lines without their ends, or the error that has ended reading.
type input struct {
	lines [][]byte
	bytes int // Of all lines.
	err   error
}

// linesOf reads lines without their ends. It reads on while the caller works, so a batch has the lines that
// have arrived meanwhile. If ctx ends, its cause is the error, though a read may go on waiting.
func linesOf(ctx context.Context, r io.Reader) iter.Seq2[[][]byte, error] {
	return func(yield func([][]byte, error) bool) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		reads, batches := make(chan input), make(chan input)
		go readAll(ctx, r, reads)
		go join(ctx, reads, batches)
		for {
			next := take(ctx, batches)
			if errors.Is(next.err, errNoMoreLines) {
				return
			}
			if !yield(next.lines, next.err) || next.err != nil {
				return
			}
		}
	}
}

// readAll hands on the lines of each read, and at last an error, which is errNoMoreLines at the end.
func readAll(ctx context.Context, r io.Reader, reads chan<- input) {
	in := bufio.NewReaderSize(r, readBytes)
	for ctx.Err() == nil {
		lines, err := readLines(in)
		if err != nil && !errors.Is(err, io.EOF) {
			give(ctx, reads, input{err: fmt.Errorf("standard input: %w", err)})
			return
		}
		if len(lines) > 0 {
			give(ctx, reads, inputOf(lines))
		}
		if err != nil {
			give(ctx, reads, input{err: errNoMoreLines})
			return
		}
	}
}

func inputOf(lines [][]byte) input {
	in := input{lines: lines}
	for _, line := range lines {
		in.bytes += len(line)
	}
	return in
}

// join offers each read as a batch at once, and adds further reads to it until it is taken or full.
func join(ctx context.Context, reads <-chan input, batches chan<- input) {
	batch := take(ctx, reads)
	for batch.err == nil {
		select {
		case batches <- batch:
			batch = take(ctx, reads)
		case more := <-reads:
			if batch.add(more) {
				continue
			}
			give(ctx, batches, batch)
			batch = more
		case <-ctx.Done():
			return
		}
	}
	give(ctx, batches, batch)
}

// add appends more lines if they fit into one batch, and reports whether they did.
func (in *input) add(more input) bool {
	if more.err != nil || len(in.lines)+len(more.lines) > batchLines || in.bytes+more.bytes > batchBytes {
		return false
	}
	in.lines = append(in.lines, more.lines...)
	in.bytes += more.bytes
	return true
}

// give sends to a channel, unless ctx ends.
func give(ctx context.Context, to chan<- input, in input) {
	select {
	case to <- in:
	case <-ctx.Done():
	}
}

// take receives from a channel. If ctx ends, the error is its cause.
func take(ctx context.Context, from <-chan input) input {
	select {
	case in := <-from:
		return in
	case <-ctx.Done():
		return input{err: context.Cause(ctx)}
	}
}

// readLines waits for a line, and adds those that have arrived behind it. With io.EOF it may return a last
// line that has no end.
func readLines(in *bufio.Reader) ([][]byte, error) {
	first, err := readLine(in)
	if len(first) == 0 {
		return nil, err
	}
	lines := [][]byte{bytes.TrimSuffix(first, []byte("\n"))}
	arrived, _ := in.Peek(in.Buffered()) // Buffered bytes cannot fail.
	for len(lines) < batchLines {
		line, rest, whole := bytes.Cut(arrived, []byte("\n"))
		if !whole {
			break
		}
		lines, arrived = append(lines, bytes.Clone(line)), rest
	}
	_, _ = in.Discard(in.Buffered() - len(arrived))
	return lines, err
}

// readLine reads a line with its end. It gives up on one that no process would accept.
func readLine(in *bufio.Reader) (line []byte, _ error) {
	for {
		part, err := in.ReadSlice('\n')
		if line = append(line, part...); len(bytes.TrimSuffix(line, []byte("\n"))) > longestLine {
			return nil, fmt.Errorf("a line of more than %d MiB: expected one message on each line: split it",
				longestLine>>20)
		}
		if !errors.Is(err, bufio.ErrBufferFull) {
			return line, err
		}
	}
}
