package bandwidth

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// Rate is bits a second. Zero is no limit.
type Rate int64

// The units of a Rate.
const (
	Kbit Rate = 1e3
	Mbit Rate = 1e6
	Gbit Rate = 1e9
)

// Parse reads a rate such as 100Mbit or 2.5Gbit/s.
func Parse(text string) (Rate, error) {
	for name, unit := range map[string]Rate{"kbit": Kbit, "mbit": Mbit, "gbit": Gbit} {
		number, found := strings.CutSuffix(strings.TrimSuffix(strings.ToLower(text), "/s"), name)
		n, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
		if n *= float64(unit); found && err == nil && n >= float64(Kbit) && n <= float64(1000*Gbit) {
			return Rate(n + 0.5), nil
		}
	}
	return 0, fmt.Errorf("%q: expected bits a second from 1kbit to 1000Gbit, such as 100Mbit", text)
}

// String writes the rate so that Parse reads it, or "no limit".
func (r Rate) String() string {
	switch {
	case r == 0:
		return "no limit"
	case r >= Gbit:
		return fmt.Sprint(float64(r)/float64(Gbit), " Gbit/s")
	case r >= Mbit:
		return fmt.Sprint(float64(r)/float64(Mbit), " Mbit/s")
	}
	return fmt.Sprint(float64(r)/float64(Kbit), " kbit/s")
}

// Bytes is the rate in bytes a second.
func (r Rate) Bytes() float64 { return float64(r) / 8 }

// Time is how long so many bytes take.
func (r Rate) Time(bytes int) time.Duration {
	if r == 0 {
		return 0
	}
	return time.Duration(float64(bytes) * float64(time.Second) / r.Bytes())
}
