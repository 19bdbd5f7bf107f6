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
	// batchLines is the most lines of a batch, and batchBytes the most bytes besides its first line.
	batchLines = 4096
	batchBytes = 256 << 10
)

// linesOf reads lines without their ends. A batch has those that could be read without waiting. If ctx ends,
// its cause is the error, though a read may go on waiting.
func linesOf(ctx context.Context, r io.Reader) iter.Seq2[[][]byte, error] {
	type read struct {
		lines [][]byte
		err   error
	}
	batches := make(chan read)
	go func() {
		in := bufio.NewReaderSize(r, batchBytes)
		for {
			lines, err := readLines(in)
			select {
			case batches <- read{lines, err}:
			case <-ctx.Done():
				return
			}
			if err != nil {
				return
			}
		}
	}()
	return func(yield func([][]byte, error) bool) {
		for {
			var next read
			select {
			case next = <-batches:
			case <-ctx.Done():
				yield(nil, context.Cause(ctx))
				return
			}
			if next.err != nil && !errors.Is(next.err, io.EOF) {
				yield(nil, fmt.Errorf("standard input: %w", next.err))
				return
			}
			if len(next.lines) > 0 && !yield(next.lines, nil) || next.err != nil {
				return
			}
		}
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
