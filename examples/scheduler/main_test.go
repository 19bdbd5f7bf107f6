package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAPortBeyondLoopbackNeedsBothCredentialsOrTheWord(t *testing.T) {
	const outer = "192.0.2.1:7441"
	for o, want := range map[options]bool{
		{listen: "127.0.0.1:7441"}:                   false,
		{listen: outer}:                              true,
		{listen: outer, secret: "s"}:                 true,
		{listen: outer, tokenFile: "t"}:              true,
		{listen: outer, secret: "s", tokenFile: "t"}: false,
		{listen: outer, trusted: true}:               false,
	} {
		require.Equal(t, want, exposed(o.node(), o.listen), "%+v", o)
	}
}
