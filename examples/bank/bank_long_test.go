//go:build long

package main

import "testing"

// The image of these accounts has more than 100 KB, which exceeds the usual buffers.
func TestCheckALargeImage(t *testing.T) { check(t, manyAccounts(400, maxNameBytes)) }
