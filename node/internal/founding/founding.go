package founding

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/ids"
	"paxon/internal/wait"
	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
)

// listeningTime covers two of the calls that members make every 2 s.
const listeningTime = 5 * time.Second

// Offer is what founders tell each other while one of them waits.
type Offer struct {
	Lot   string // Names the start of the sender. It is empty while that listens.
	Terms string // Those of the sender's file. They are empty if it joins.
	// Directories are the sender's charter, in the order of the founders' ids. They are empty without one.
	Directories []string
	Waits       bool
}

// accepts reports whether the sender is a founder that votes without a charter.
func (o Offer) accepts() bool { return !o.Waits && len(o.Directories) == 0 && o.Terms != "" }

// Host is what a Founding needs of its process.
type Host struct {
	Self     process.ID
	Cluster  string
	Founders []process.ID // In ascending order.
	Liars    int          // How many processes may lie.
	// Terms describes what the files of all founders must have in common. It is empty for a newcomer.
	Terms           string
	Joins, AutoInit bool // Those of the configuration.
	BeyondLoopback  bool // Other machines can reach the links.

	Log     logrus.FieldLogger
	Storage *storage.Storage
	// Restored reports whether the directory continues a backup. A person has then prepared it.
	Restored func() (bool, error)
	Bind     func() error // Makes the directory refuse other terms from now on. It may be nil.

	Send      func(to process.ID, o Offer)
	Peers     func() map[process.ID]link.PeerStats
	Recheck   func()             // Makes the links refuse the directories that a charter does not name.
	Reconnect func(p process.ID) // Tells the parts that packets to a peer were lost.
	Founded   func()             // Lets the process take part.

	Stopped context.Context // Ends with the process.
	Fail    func(why error)
	Go      func(work func())                            // Runs work beside the event loop.
	Post    func(call func()) bool                       // Runs a call on the event loop.
	Do      func(ctx context.Context, call func()) error // Does so too, and waits for the call.
}

// Founding follows the rules of this package for one process. Its methods run on the event loop, except as
// noted.
type Founding struct {
	Host
	done chan struct{} // Closed in the phase founded.
	// awaited wakes remind, when a call has begun to wait for the permission.
	awaited chan struct{}
	// restored says that the founder begins on a backup. It is set at a first start, and while waiting.
	restored bool
	// needsInit says that this founder makes no charter without a permission.
	needsInit bool

	mu      sync.Mutex   // Only the loop changes charter and offers.
	current atomic.Int32 // The phase. Before agreeing, it changes under mu.
	charter []string     // The directory of each founder. It is empty before the phase agreeing.
	offers  map[process.ID]Offer
	greeted map[process.ID]greeting // The last greeting of each founder while there is no charter.
	callers map[process.ID]error    // See Called.
}

// greeting is how a peer has greeted.
type greeting struct {
	directory string
	start     storage.Start
}

// Open reads how far the founding has come. The links need not run yet.
func Open(h Host) (*Founding, error) {
	stored, err := h.Storage.Charter()
	if err != nil {
		return nil, err
	}
	f := &Founding{
		Host: h, done: make(chan struct{}), awaited: make(chan struct{}, 1),
		offers: map[process.ID]Offer{}, greeted: map[process.ID]greeting{}, callers: map[process.ID]error{},
	}
	if stored.Waits || h.Storage.Incarnation() == 1 {
		if f.restored, err = h.Restored(); err != nil {
			return nil, err
		}
	}
	f.begin(stored)
	if len(stored.Directories) > 0 {
		f.Founders = slices.Sorted(maps.Keys(stored.Directories))
		for _, p := range f.Founders {
			f.charter = append(f.charter, stored.Directories[p])
		}
	}
	err = f.remember(f.charter) // This also mends a lost peers.json.
	return f, err
}

// Note keeps a greeting in memory, and reports whether that is all that may be done with it. It runs on the
// goroutine of the greeting.
func (f *Founding) Note(p process.ID, directory string, s link.Start) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	blank := f.phase() < agreeing
	if blank {
		f.greeted[p] = greeting{directory, storage.Start(s)}
	}
	return blank
}

// remember makes the links refuse all other directories of the founders than those of a charter.
func (f *Founding) remember(charter []string) error {
	for i, directory := range charter {
		if p := f.Founders[i]; p != f.Self {
			if _, err := f.Storage.Recognize(p, directory); err != nil {
				return err
			}
		}
	}
	return nil
}

// Start is called once the parts are built, before the event loop runs. A sole founder on loopback that
// needs no Init has founded when it returns.
func (f *Founding) Start() error {
	if !f.Joins && f.Storage.Incarnation() <= 1 && !f.needsInit { // A wait for Init has a warning of its own.
		f.Log.WithFields(logrus.Fields{"cluster": f.Cluster, "founders": Names(f.Founders)}).Warnf(
			"founding a new cluster on %s: if this process %s, stop it now: "+
				`see "A machine is lost" in docs/recovery.md`, f.origin(), f.hasRun())
	}
	if !f.Waits() {
		return nil
	}
	if err := f.step(); err != nil || !f.Waits() {
		return err
	}
	if f.Listens() {
		f.Go(f.listen)
	}
	f.Go(f.remind)
	return nil
}

// listen ends the listening in time. It runs on a goroutine of its own.
func (f *Founding) listen() {
	if wait.For(f.Stopped, listeningTime) != nil {
		return
	}
	f.Post(func() {
		f.mu.Lock()
		f.move(listening, awaitingInit)
		f.move(listeningPermitted, choosing)
		f.mu.Unlock()
		f.listeningChanged()
	})
}

// stillListens reports whether no charter may name this directory yet. The caller has locked mu.
func (f *Founding) stillListens() bool {
	return f.Listens() || f.phase() < agreeing && len(f.callers) > 0
}

// listeningChanged follows each change of stillListens.
func (f *Founding) listeningChanged() {
	f.tellAll()
	f.advance()
}

// Connected is called when a peer is connected, also again.
func (f *Founding) Connected(p process.ID) {
	if f.Waits() && slices.Contains(f.Founders, p) {
		f.tell(p)
		f.advance()
	}
}

// Hear handles an offer.
func (f *Founding) Hear(from process.ID, o Offer) {
	if !f.Waits() {
		f.answer(from, o)
		return
	}
	if slices.Contains(f.Founders, from) {
		f.mu.Lock()
		f.offers[from] = o
		f.mu.Unlock()
		f.advance()
	}
}

// answer handles an offer after the founding.
func (f *Founding) answer(from process.ID, o Offer) {
	if o.Waits {
		f.tell(from)
	} else if len(o.Directories) > 0 && f.Liars == 0 {
		f.Reconnect(from) // The peer has founded just now, and has dropped all packets until then.
	}
}

func (f *Founding) tell(p process.ID) {
	o := Offer{Lot: f.Storage.Start().Lot, Terms: f.Terms, Directories: f.charter, Waits: f.Waits()}
	f.mu.Lock()
	if f.stillListens() {
		o.Lot = ""
	}
	f.mu.Unlock()
	f.Send(p, o)
}

func (f *Founding) tellAll() {
	for _, p := range f.others() {
		f.tell(p)
	}
}

// others returns the other founders. Any goroutine may call it.
func (f *Founding) others() []process.ID {
	return ids.Without(f.Founders, []process.ID{f.Self})
}

// absent returns the founders that are not connected. Any goroutine may call it.
func (f *Founding) absent() []process.ID {
	peers := f.Peers()
	return slices.DeleteFunc(f.others(), func(p process.ID) bool { return peers[p].Connected })
}

// advance is step for a running process.
func (f *Founding) advance() {
	if !f.Waits() || f.Stopped.Err() != nil {
		return
	}
	if err := f.step(); err != nil {
		f.Fail(err)
	}
}

// step follows the rules as far as the offers allow.
func (f *Founding) step() error {
	if f.phase() < agreeing {
		charter := f.choose()
		if len(charter) == 0 {
			return nil
		}
		if err := f.store(charter); err != nil {
			return err
		}
	}
	if !f.agreed() {
		return nil
	}
	return f.found()
}

// choose returns the charter to store, or none.
func (f *Founding) choose() []string {
	absent := f.absent()
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.stillListens() {
		return nil
	}
	own := slices.Index(f.Founders, f.Self)
	for _, p := range f.others() {
		o := f.offers[p]
		fits := o.Terms == f.Terms && len(o.Directories) == len(f.Founders)
		if fits && o.Directories[own] == f.Storage.Directory() {
			return o.Directories
		}
	}
	if len(absent) > 0 || f.awaitsInit() {
		return nil
	}
	charter := make([]string, len(f.Founders))
	for i, p := range f.Founders {
		o, g := f.offers[p], f.greeted[p]
		alike := o.Lot != "" && o.Lot == g.start.Lot && o.Terms == f.Terms && len(o.Directories) == 0
		switch {
		case p == f.Self:
			charter[i] = f.Storage.Directory()
		case alike || o.accepts():
			charter[i] = g.directory
		default:
			return nil
		}
	}
	return charter
}

// store makes a charter that of this directory, and offers it.
func (f *Founding) store(charter []string) error {
	if f.Bind != nil {
		if err := f.Bind(); err != nil {
			return err
		}
	}
	if err := f.write(charter, true); err != nil {
		return err
	}
	if err := f.remember(charter); err != nil {
		return err
	}
	f.mu.Lock()
	f.charter = charter
	f.enter(agreeing)
	// An acceptance names no directory. So only one counts that comes over a link which the charter allows.
	maps.DeleteFunc(f.offers, func(_ process.ID, o Offer) bool { return o.accepts() })
	f.mu.Unlock()
	for i, p := range f.Founders {
		if g, met := f.greeted[p]; met && g.directory == charter[i] {
			if err := f.Storage.Meet(p, g.start); err != nil {
				return err
			}
		}
	}
	f.Recheck()
	f.tellAll()
	return nil
}

func (f *Founding) write(charter []string, waits bool) error {
	directories := map[process.ID]string{}
	for i, p := range f.Founders {
		directories[p] = charter[i]
	}
	return f.Storage.SetCharter(storage.Charter{Directories: directories, Waits: waits})
}

// agreed reports whether all founders are known to have the stored charter.
func (f *Founding) agreed() bool {
	all := true
	for _, p := range f.others() {
		o := f.offers[p]
		same := slices.Equal(o.Directories, f.charter)
		if same && !o.Waits {
			return true
		}
		all = all && (same || o.accepts())
	}
	return all
}

// found lets this process take part.
func (f *Founding) found() error {
	if err := f.write(f.charter, false); err != nil {
		return err
	}
	f.enter(founded)
	f.Founded()
	close(f.done)
	f.Log.WithField("founders", Names(f.Founders)).Info("the cluster is founded")
	f.tellAll()
	for _, p := range ids.Without(f.others(), f.absent()) {
		f.Reconnect(p)
	}
	return nil
}
