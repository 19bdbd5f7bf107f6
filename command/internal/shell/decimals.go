//go:build !js

package shell

import (
	"regexp"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

var (
	// wholeType matches pflag's names for whole numbers, and for lists of them.
	wholeType = regexp.MustCompile(`^u?int\d*(Slice)?$`)
	// padded matches the start of a number with leading zeros.
	padded = regexp.MustCompile(`\b0[0_]*(\d)`)
)

// decimal drops the leading zeros of whole numbers. Package pflag would read 010 as 8.
type decimal struct{ pflag.Value }

func (d decimal) Set(text string) error { return d.Value.Set(padded.ReplaceAllString(text, "$1")) }

// readAsDecimals wraps each flag of whole numbers, in a command and in all below it.
func readAsDecimals(c *cobra.Command) {
	wrap := func(f *pflag.Flag) {
		if !wholeType.MatchString(f.Value.Type()) {
			return
		}
		f.Value = decimal{f.Value}
		if f.DefValue == "[]" { // The help would show the empty list of a type that pflag does not know.
			f.DefValue = ""
		}
	}
	c.Flags().VisitAll(wrap)
	c.PersistentFlags().VisitAll(wrap)
	for _, below := range c.Commands() {
		readAsDecimals(below)
	}
}
