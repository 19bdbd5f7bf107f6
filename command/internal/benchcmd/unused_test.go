package benchcmd

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestIdleFlagsAreNamed(t *testing.T) {
	const modal = "etcd clients keys scale seeds arrivals peers-program"
	warning := regexp.MustCompile(`warning: --(\S+) has`)
	for _, c := range []struct {
		given, want string
		set         func(*Options)
	}{
		{modal + " window", strings.Replace(modal, " keys", "", 1), func(*Options) {}},
		{"table keys", "keys", func(o *Options) { o.Table = "wan" }},
		{"table etcd clients keys scale", "", func(o *Options) { o.Table = "all" }},
		{"table etcd clients scale", "etcd scale", func(o *Options) { o.Table = "engines" }},
		{"figure scale seeds repeat", "repeat", func(o *Options) { o.Scale = "paper" }},
		{"figure scale seeds repeat", "seeds", func(o *Options) { o.Scale = "machine" }},
		{"curve arrivals", "", func(o *Options) { o.Curve = true }},
		{"peer peers-program window", "window", func(o *Options) { o.Peer = []string{"all"} }},
	} {
		o := Options{Given: strings.Fields(c.given)}
		c.set(&o)
		var notes strings.Builder
		o.warn(&notes)
		var named []string
		for _, m := range warning.FindAllStringSubmatch(notes.String(), -1) {
			named = append(named, m[1])
		}
		assert.Equal(t, c.want, strings.Join(named, " "), c.given)
	}
}
