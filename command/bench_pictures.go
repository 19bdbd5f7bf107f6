//go:build !js

package command

import (
	"github.com/spf13/pflag"

	"paxon/command/internal/benchcmd"
)

func addPictureFlags(f *pflag.FlagSet, o *benchcmd.Options) {
	f.StringVar(&o.Width, "width", "", "with --plots: width of the pictures in `INCHES`, "+
		"such as 3.3 for a column of a paper (default 8.33)")
	f.BoolVar(&o.NoTitle, "no-title", false, "with --plots: leave titles and conditions out of the "+
		"pictures; the .txt beside each has them for the caption")
}
