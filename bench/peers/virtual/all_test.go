//go:build !hunt

package virtual

const all = false
