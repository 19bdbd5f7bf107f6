package bench

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"time"
)

// probes measure the limits with which settings are compared, each once in a round. Latencies depend on
// the size of messages, bandwidths on the number of logs.
type probes struct {
	dir        string
	longest    time.Duration // No bandwidth is measured for longer.
	latencies  map[int]*probe[*Prober]
	bandwidths map[int]*probe[*BandwidthProber]
	// decisions and rates are those of Limits, with a value for each round. Their keys are by logLoad.
	decisions, rates map[Setting][]float64
}

type prober interface {
	Measure(ctx context.Context) error
	Close() error
}

// probe is a prober and how often it has measured.
type probe[P prober] struct {
	prober P
	rounds int
}

func newProbes(dir string, longest time.Duration) *probes {
	return &probes{
		dir: dir, longest: longest,
		latencies: map[int]*probe[*Prober]{}, bandwidths: map[int]*probe[*BandwidthProber]{},
		decisions: map[Setting][]float64{}, rates: map[Setting][]float64{},
	}
}

// measure measures what a setting is compared with, unless this was done in this round, from 0.
func (p *probes) measure(ctx context.Context, round int, s Setting) error {
	return errors.Join(
		measureOnce(ctx, p.latencies, s.Size, round, filepath.Join(p.dir, "latency"), NewProber),
		measureOnce(ctx, p.bandwidths, s.Processes, round, filepath.Join(p.dir, "bandwidth"),
			p.newBandwidthProber))
}

// logLoad is what the limits of a majority depend on.
func (s Setting) logLoad() Setting {
	return Setting{Processes: s.Processes, Fsync: s.Fsync, Size: s.Size, Outstanding: s.Outstanding}
}

// measureMajority is like measure, and follows it.
func (p *probes) measureMajority(ctx context.Context, round int, s Setting) error {
	if s = s.logLoad(); !s.Fsync || s.Outstanding == 0 || len(p.rates[s]) > round {
		return nil
	}
	b := p.bandwidths[s.Processes].prober
	decision, err := b.logs.Decision(ctx, s.Size, b.each/4)
	if err != nil {
		return err
	}
	rate, err := b.logs.Rate(ctx, s.Size, s.Outstanding, b.each)
	if err == nil {
		p.decisions[s], p.rates[s] = append(p.decisions[s], decision), append(p.rates[s], rate)
	}
	return err
}

func (p *probes) newBandwidthProber(dir string, logs int) (*BandwidthProber, error) {
	made, err := NewBandwidthProber(dir, logs)
	if err == nil {
		made.each = min(made.each, p.longest)
	}
	return made, err
}

// measureOnce measures what belongs to a key, with a prober that is made if there is none.
func measureOnce[P prober](
	ctx context.Context, all map[int]*probe[P], key, round int, dir string,
	newProber func(dir string, key int) (P, error),
) error {
	found := all[key]
	if found == nil {
		dir += strconv.Itoa(key)
		if err := os.Mkdir(dir, 0o700); err != nil {
			return err
		}
		made, err := newProber(dir, key)
		if err != nil {
			return err
		}
		found = &probe[P]{prober: made}
		all[key] = found
	}
	if found.rounds > round {
		return nil
	}
	found.rounds = round + 1
	return found.prober.Measure(ctx)
}

// found is what a setting is compared with.
func (p *probes) found(s Setting) (Limits, Bandwidths) {
	limits := p.latencies[s.Size].prober.Limits()
	if key := s.logLoad(); len(p.rates[key]) > 0 {
		limits.Decision, limits.Rate = SpreadOf(p.decisions[key]), SpreadOf(p.rates[key])
	}
	return limits, p.bandwidths[s.Processes].prober.Bandwidths()
}

// close ends the use of all.
func (p *probes) close() (err error) {
	for _, l := range p.latencies {
		err = errors.Join(err, l.prober.Close())
	}
	for _, b := range p.bandwidths {
		err = errors.Join(err, b.prober.Close())
	}
	return err
}
