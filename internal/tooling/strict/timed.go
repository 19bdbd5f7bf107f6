package strict

// Timed is embedded in a sim.Driver whose runs end at a virtual time. The world of such a driver panics if a
// part keeps that time from passing.
type Timed struct{}

func (Timed) timed() {}

// IsTimed reports whether a driver embeds Timed.
func IsTimed(driver any) bool {
	_, is := driver.(interface{ timed() })
	return is
}
