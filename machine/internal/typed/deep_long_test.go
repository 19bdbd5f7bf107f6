//go:build long

package typed_test

import "testing"

func TestNoChainOverflowsTheStack(t *testing.T) {
	type link struct{ Next *link }
	var head *link
	grow := func(n int) {
		for range n {
			head = &link{head}
		}
	}
	grow(500_000)
	trip(t, head)
	isRefusedAs[struct{}](t, in[*link]{head}, "which this build lacks")
	grow(100_000)
	isRefused(t, head, "a chain of more than 500,000 references")
}
