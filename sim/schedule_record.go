package sim

import (
	"time"

	"paxon/process"
	"paxon/retransmit"
)

// Record does the run of a seed, and writes down what the driver chose. The schedule plays the same run
// again.
func Record(c Config, seed uint64) (Schedule, Result) {
	c.Joins = false
	r := newRunner(c, seed)
	limits := r.limits()
	r.record = &recorder{runner: r, names: &messageNames{own: true}, moments: map[thing]moment{}}
	result := r.run(r.record, limits, nil)
	s := Schedule{
		Variant: r.plan.name, Processes: c.Processes, Duration: r.config.Duration, Bound: c.Bound,
		Steps: r.config.Steps, Limits: limits, Seed: seed, Spares: r.edits.spareCount(),
		Disks: r.plan.medium.disks(c.Disks), Switches: r.switches, Lines: r.lines,
	}
	if v := result.Violation; v != nil {
		s.Property, s.Detail = v.Property, v.Detail
	}
	for _, i := range r.record.interventions {
		if i.Act != ActHand || i.Process != 0 {
			s.Interventions = append(s.Interventions, i)
		}
	}
	return r.record.names.declare(s), result
}

// recorder is the driver of a run that is recorded. It passes on the choices of the runner.
type recorder struct {
	*runner
	interventions []Intervention
	names         *messageNames
	moments       map[thing]moment
}

// moment is how many events of one name have happened at one time.
type moment struct {
	at    time.Duration
	count int
}

// happens notes an intervention in an event that happens now. Events of the same name and time are numbered.
func (r *recorder) happens(i Intervention) {
	if count := r.moments[i.thing()].count; count > 1 {
		i.Nth = count
	}
	r.note(i)
}

// passes counts an event that happens now.
func (r *recorder) passes(name thing) {
	m := r.moments[name]
	if m.at != r.world.now {
		m = moment{at: r.world.now}
	}
	m.count++
	r.moments[name] = m
}

// note keeps an intervention, and returns its number. Its time is now unless it has another.
func (r *recorder) note(i Intervention) int {
	if r == nil {
		return 0
	}
	if i.At == 0 {
		i.At = r.world.now
	}
	r.interventions = append(r.interventions, i)
	return len(r.interventions) - 1
}

// handed adds the process to an ActHand, of which only the time was known.
func (r *recorder) handed(number int, p process.ID) {
	if r != nil {
		r.interventions[number].Process = p
	}
}

// lasted corrects the length of an intervention that has ended.
func (r *recorder) lasted(number int, length time.Duration) {
	if r != nil {
		r.interventions[number].For = length
	}
}

// Message is Driver.
func (r *recorder) Message(
	from, to process.ID, packet retransmit.Packet,
) []time.Duration {
	arrivals := r.runner.Message(from, to, packet)
	i := Intervention{Act: ActLoss, From: from, To: to, Message: r.names.of(packet)}
	r.passes(i.thing())
	if len(arrivals) == 0 {
		r.happens(i)
	}
	for n, arrival := range arrivals {
		i.Act, i.For = ActDelay, arrival
		if n > 0 {
			i.Act = ActCopy
		}
		r.happens(i)
	}
	return arrivals
}

// Disk is Driver.
func (r *recorder) Disk(p process.ID) time.Duration {
	delay := r.runner.Disk(p)
	r.operation(Intervention{Act: ActDisk, Process: p, For: delay - r.stalled(p)})
	return delay
}

// disk notes how long an operation on a shared disk takes, and returns that.
func (r *recorder) disk(disk int, delay time.Duration) time.Duration {
	if r != nil {
		r.operation(Intervention{Act: ActDisk, Disk: disk + 1, For: delay})
	}
	return delay
}

// operation notes how long an operation on a disk takes, without the time in which the disk hangs.
func (r *recorder) operation(i Intervention) {
	r.passes(i.thing())
	r.happens(i)
}

// Survives is Driver.
func (r *recorder) Survives(p process.ID, underWay int) int {
	i := Intervention{Act: ActKept, Process: p, Kept: r.runner.Survives(p, underWay)}
	r.passes(i.thing())
	if i.Kept > 0 {
		r.happens(i)
	}
	return i.Kept
}
