//go:build !hunt

package sweep

// whole is false, because CI has no time for all cases.
const whole = false
