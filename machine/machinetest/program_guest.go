package machinetest

import (
	"bytes"
	"fmt"
	"io"
	"strconv"

	"paxon/machine/internal/whole"
	"paxon/machine/machinetest/rig"
	"paxon/machine/state"
)

// guest runs a program's machine beside the ledger of a replica. The cluster carries only the names of
// commands and the numbers of images, and sees only the ledger's results. So commands may have any size, and
// no clock or map of the program changes a run.
type guest struct {
	state.Machine // The ledger.
	run           *run
	replica       *rig.Replica
	own           *specimen
}

// image is an image of a program's machine.
type image struct {
	bytes    []byte
	old      bool // The previous version has written it.
	captured int  // The commands that the machine had at Snapshot.
	written  int  // Those that it had when it wrote the image.
}

// transfer is a Restore.
type transfer struct {
	image
	intoOld bool
	used    int // The commands that the machine had before.
}

// host is rig.Config.Machine.
func (r *run) host(replica *rig.Replica, ledger state.Machine) state.Machine {
	p := replica.Self()
	g := &guest{Machine: ledger, run: r, replica: replica}
	r.guard(p, func() *finding {
		if before := r.guests[p]; before != nil {
			before.own.close()
			delete(r.guests, p)
		}
		if r.plan.upgrades {
			r.tell(p, "runs version %d", r.version(p))
		}
		g.own = r.specimen(r.old[p])
		r.guests[p] = g
		return nil
	})
	return g
}

func (g *guest) Apply(c state.Command) []byte {
	result, r, p := g.Machine.Apply(c), g.run, g.replica.Self()
	r.guard(p, func() *finding {
		next := command{c, string(c.Bytes)}
		next.Bytes = r.drawn[next.name]
		r.doing = "applies " + next.name
		if g.own.applied == len(r.reference.commands) {
			if f := r.first(next); f != nil {
				return f
			}
		}
		f := r.reference.advance(g.own)
		r.tell(p, "applies %s%s → %s", next.name, r.inForce(c), lazy(g.own.result))
		return f
	})
	return result
}

// first gives a command to the reference.
func (r *run) first(c command) *finding {
	r.tally.applied++
	r.reference.extend(c)
	if err := r.Invariant(r.reference.machine.Machine); err != nil {
		return found(BreaksInvariant, "applies %s, %s, and the invariant fails: %v",
			c.name, brief(c.Bytes), err)
	}
	return nil
}

// imageMark stands between the ledger and the number of the program's image.
const imageMark = "#"

func (g *guest) Snapshot() (state.Image, error) {
	r, p := g.run, g.replica.Self()
	i := &image{}
	r.images = append(r.images, i)
	number := len(r.images)
	var own state.Image
	r.guard(p, func() (f *finding) {
		i.old, i.captured = g.own.old, g.own.applied
		r.tell(p, "captures image %d %s", number, r.reference.after(i.captured))
		own, f = g.own.capture()
		return f
	})
	ledger, err := g.Machine.Snapshot()
	return func(w io.Writer) error {
		r.guard(p, func() (f *finding) {
			r.tell(p, "writes image %d", number)
			i.written = g.own.applied
			i.bytes, f = write(own)
			return f
		})
		if err := ledger(w); err != nil {
			return err
		}
		_, err := fmt.Fprint(w, imageMark, number)
		return err
	}, err
}

func (g *guest) Restore(from io.Reader) error {
	body, err := io.ReadAll(from)
	if err != nil {
		return err
	}
	ledger, digits, _ := bytes.Cut(body, []byte(imageMark))
	number, err := strconv.Atoi(string(digits))
	if err != nil {
		return err
	}
	r, p := g.run, g.replica.Self()
	r.guard(p, func() *finding {
		i := *r.images[number-1]
		r.tell(p, "restores image %d", number)
		r.tally.restores++
		r.transfers = append(r.transfers, transfer{i, g.own.old, g.own.applied})
		return r.reference.restore(g.own, i)
	})
	return g.Machine.Restore(bytes.NewReader(ledger))
}

func (m *specimen) capture() (state.Image, *finding) {
	i, err := m.Snapshot()
	if err != nil {
		return nil, found(Fails, "gets an error from Snapshot: %v", err)
	}
	return i, nil
}

func write(i state.Image) ([]byte, *finding) {
	var b bytes.Buffer
	if err := i(&b); err != nil {
		return nil, found(Fails, "gets an error from its image: %v", err)
	}
	return b.Bytes(), nil
}

// restore gives a machine an image, and compares it.
func (r *reference) restore(m *specimen, i image) *finding {
	if err := whole.Restore(m.driven.Restore, bytes.NewReader(i.bytes)); err != nil {
		mistake := Fails
		if m.old != i.old {
			mistake = MixesImages
		}
		return found(mistake, "gets an error from Restore: %v", err)
	}
	m.applied = i.captured
	return r.compare(m)
}
