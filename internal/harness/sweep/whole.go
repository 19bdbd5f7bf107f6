//go:build hunt

package sweep

// whole is true, because the hunt runs what CI leaves out.
const whole = true
