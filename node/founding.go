package node

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/ids"
	"paxon/internal/lookup"
	"paxon/internal/origin"
	"paxon/node/backup"
	"paxon/node/internal/founding"
	"paxon/node/internal/host"
	"paxon/node/storage"
	"paxon/process"
	"paxon/tob"
)

// An empty directory cannot tell a first start from a lost disk. The charter keeps a founder from voting
// while another one has its directory: see package founding. Founders that are all on empty directories wait
// for a person: see Init. But that person may be wrong, and with AutoInit nobody is asked. So these things
// also stand against a second cluster of the same name:
//
//   - No start happens below a volume that is not mounted: see Config.obstacle.
//   - A founder with Joining asks those members first, and does not start if they know its number.
//   - Each first start of a founder is a warning in the log.
//   - The members keep dialling the retired processes in their Peers. A founder that is refused by a process
//     of which it knows nothing stops for good, if that process has a quorum or the founder has met no peer.

// foundingTime is how long a founder waits for an answer. At a real first start there may be none.
// Lookups do not count, or a dead name server would let the founder pass unasked.
const foundingTime = 3 * time.Second

// checkStart is Check, and refuses a directory that must not serve.
func (c Config) checkStart() error {
	if err := c.Check(); err != nil {
		return err
	}
	if _, err := c.obstacle(); err != nil {
		return err
	}
	if err := c.checkHasMachine(); err != nil {
		return err
	}
	if err := c.askBeforeFounding(); err != nil {
		return err
	}
	return c.claimDisks()
}

// askBeforeFounding returns a *ConfigError if the directory of a founder is new, and the cluster is not.
func (c Config) askBeforeFounding() error {
	if c.Join || len(c.Joining.Via) == 0 && c.Joining.Ask == nil {
		return nil
	}
	if started, err := storage.Prepared(c.Dir, c.Storage); started || err != nil {
		return nil // The start fails with the reason.
	}
	log, err := c.logger()
	if err != nil {
		return err
	}
	defer log.Queue.Drain()
	for _, t := range c.Joining.askAll(log) {
		if t.Cluster == c.Cluster && slices.Contains(t.Ran, c.Process) {
			return &ConfigError{
				Key: "dir",
				Came: fmt.Sprintf("%s is new, but %v has run before, in the cluster %q that joining leads to",
					c.Dir, c.Process, c.Cluster),
				Expected: "the directory that it has used last (correct dir or the mount, and never use a " +
					"backup of it), or the file of a new process, with joinAs and without process and " +
					"peers: otherwise it would begin a second cluster",
			}
		}
	}
	return nil
}

// askAll asks each member once for the terms of its cluster. The ticket of one that does not answer is zero.
func (j Joining) askAll(log logrus.FieldLogger) []Ticket {
	var asking sync.WaitGroup
	tickets := make([]Ticket, max(len(j.Via), 1))
	for i := range tickets {
		one := j
		if j.Ask == nil {
			one.Via = j.Via[i : i+1]
		} else if i > 0 {
			break
		}
		asking.Go(func() {
			ctx, cancel := lookup.WithTimeout(context.Background(), foundingTime)
			defer cancel()
			ask, end, err := one.asker(log)
			if err == nil {
				defer end()
				tickets[i], err = ask(ctx, Applicant{})
			}
			if err != nil {
				log.WithError(err).Warn("no answer whether the cluster exists already")
			}
		})
	}
	asking.Wait()
	return tickets
}

// ran returns the processes that have run with some directory or are retired, as far as this one knows.
func (n *Node) ran(c tob.Configuration) []process.ID {
	ran := append([]process.ID{n.id}, c.Retired...)
	for _, p := range c.Processes() {
		if c.Home(p).Directory != "" || n.directoryOf(p) != "" {
			ran = append(ran, p)
		}
	}
	return ids.Union(ran)
}

// offer is a founding.Offer on the links. Greetings compare the package and the name of this type.
type offer founding.Offer

// WireTag makes offer an added type.
func (offer) WireTag() uint16 { return 3010 }

// Offer implements host.Offered.
func (o offer) Offer() founding.Offer { return founding.Offer(o) }

// Init says that the cluster is new, and lets this process found it. Call it once, at one founder, when a
// person asks for that, as "paxon init" does. Never call it at each start: founders whose directories are
// missing would then begin a second cluster.
//
// Founders on empty directories need Init, unless they have Config.AutoInit. It does not wait: see
// AwaitFounding. The permission ends with this start of the process. If the cluster is founded already, Init
// does nothing.
//
// Init fails at a process that joins. It also fails if a process that is no founder has called this one, and
// could not check its directory, as with another secret. That caller may belong to the existing cluster.
func (r *running) Init() error {
	if err := r.Err(); err != nil {
		return err
	}
	return r.host.Founding.Init()
}

// AwaitsInit reports whether this process is a founder that waits, and has no permission to found its
// cluster. Another founder may have one. See Init.
func (r *running) AwaitsInit() bool { return r.host.Founding.AwaitsInit() }

// Founding returns a *StalledError while this process is a founder that waits for the other founders or for
// Init, and nil afterwards. The error says what it awaits. Such a process has never voted.
func (r *running) Founding() error {
	if !r.host.Founding.Waits() {
		return nil
	}
	return &StalledError{r.host.Founding.Reason()}
}

// AwaitFounding waits until Founding returns nil. The error is ErrClosed, the failure of the process, or that
// of ctx together with that of Founding.
func (r *running) AwaitFounding(ctx context.Context) error {
	if !r.host.Founding.Waits() {
		return nil
	}
	r.host.Founding.Awaited()
	_, err := host.Await(ctx, r.host, r.host.Founding.Done())
	if err != nil && r.Err() == nil {
		return r.withFounding(err)
	}
	return err
}

// withFounding adds the error of Founding, if there is one.
func (r *running) withFounding(err error) error {
	if why := r.Founding(); why != nil {
		return fmt.Errorf("%w (%w)", err, why)
	}
	return err
}

// restored is founding.Host.Restored. Under the name of a restored cluster, no other directory starts: see
// checkRestored.
func (c Config) restored() (bool, error) {
	if id, _ := backup.Origin(c.Cluster); id != "" {
		return true, nil
	}
	begun, err := origin.Read(c.dir().FS, c.Dir)
	return begun.Backup != "", err
}
