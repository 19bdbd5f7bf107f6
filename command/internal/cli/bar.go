package cli

import (
	"fmt"
	"io"
	"time"

	"github.com/schollz/progressbar/v3"

	"paxon/internal/text"
	"paxon/internal/tooling/terminal"
)

// Bar shows progress on a terminal, and nothing elsewhere. The zero Bar shows nothing. Failures to draw it
// are ignored: they are no reason to stop.
type Bar struct{ bar *progressbar.ProgressBar }

// NewBar makes a bar that is full at all, which is −1 if that is not known.
func NewBar(w io.Writer, all int64, options ...progressbar.Option) Bar {
	file := Terminal(w)
	if file == nil {
		return Bar{}
	}
	common := []progressbar.Option{
		progressbar.OptionSetWriter(terminal.Clipping{Terminal: file}),
		progressbar.OptionClearOnFinish(),
		progressbar.OptionSetSpinnerChangeInterval(0), // Otherwise a goroutine draws, even after Clear.
	}
	return Bar{progressbar.NewOptions64(all, append(common, options...)...)}
}

// Shown reports whether there is a terminal to show the bar on.
func (b Bar) Shown() bool { return b.bar != nil }

// Describe changes the text beside the bar.
func (b Bar) Describe(format string, args ...any) {
	if b.bar != nil {
		b.bar.Describe(text.OneLine(fmt.Sprintf(format, args...)))
	}
}

// SetAll changes where the bar is full.
func (b Bar) SetAll(all int64) {
	if b.bar != nil {
		b.bar.ChangeMax64(all)
	}
}

// Set moves the bar.
func (b Bar) Set(done int64) {
	if b.bar != nil {
		_ = b.bar.Set64(done)
	}
}

// Turn shows that a bar without an end is alive.
func (b Bar) Turn() {
	if b.bar != nil {
		_ = b.bar.Add(1)
	}
}

// Clear removes the bar, to make room for other output. The next change draws it again.
func (b Bar) Clear() {
	if b.bar != nil {
		_ = b.bar.Clear()
	}
}

// Spin shows the present step on a terminal, until stop.
func Spin(notes io.Writer) (describe func(step string), stop func()) {
	bar := NewBar(notes, -1)
	stopping := make(chan struct{})
	go func() {
		for ticks := time.Tick(100 * time.Millisecond); ; {
			select {
			case <-ticks:
				bar.Turn()
			case <-stopping:
				return
			}
		}
	}()
	return func(step string) { bar.Describe("%s", step) }, func() {
		stopping <- struct{}{}
		bar.Clear()
	}
}
