package clock

import "time"

// Moment is a reading of both clocks.
type Moment struct {
	Time time.Time
	// Lead is how far the monotonic clock is ahead of the raw one. Only its changes have a meaning.
	Lead time.Duration
}

// Now reads the clocks.
func Now() Moment {
	now := time.Now()
	if now == now.Round(0) { //nolint:staticcheck // Without a monotonic reading it is the time of synctest.
		return Moment{Time: now}
	}
	return Moment{now, lead(now)}
}

// Add returns the moment at which d has passed on both clocks.
func (m Moment) Add(d time.Duration) Moment { return Moment{m.Time.Add(d), m.Lead} }

// Left returns how long it takes from now until both clocks have reached m. It is 0 or less once they have.
func (m Moment) Left(now Moment) time.Duration {
	return m.Time.Add(max(now.Lead-m.Lead, 0)).Sub(now.Time)
}

// Since returns how much time has passed on both clocks since an earlier moment.
func (m Moment) Since(earlier Moment) time.Duration { return max(-earlier.Left(m), 0) }
