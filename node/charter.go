package node

import (
	"maps"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/wait"
	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
	"paxon/retransmit"
)

// An empty directory cannot tell a first start from a lost disk. So a founder on a new directory takes no
// part until all founders have agreed on one charter, which names the directory of each:
//
//  1. Beyond loopback, it first listens for listeningTime. If the cluster has grown, its other members dial
//     the founder meanwhile, and refuse the new directory. Its offers name no start until then, so that no
//     charter names a directory that may still change.
//  2. It stores one charter, for good. That is the first one that a founder offers with this directory in it,
//     or else its own, once all founders are connected and have told the same terms. Beyond loopback, its
//     own also needs a person's permission: see Init. Until then it remembers no peer, so its file may be
//     corrected, and any directory may be emptied.
//  3. It has founded once each other founder has offered the same charter, or one has founded on it.
//
// So each founder that votes knows the directories of all founders, and refuses any other. A founder never
// gives up a charter, because a delayed offer of it could then found a second cluster.
//
// A directory that an earlier build has used has no charter, and votes as before. It remembers each directory
// that it accepts, so its acceptance counts as an offer.

// listeningTime covers two of the calls that members make every 2 s.
const listeningTime = 5 * time.Second

// offer is what founders tell each other while one of them waits.
type offer struct {
	Lot   string // Names the start of the sender. It is empty while that listens.
	Terms string // Those of the sender's file. They are empty if it joins.
	// Directories are the sender's charter, in the order of the founders' ids. They are empty without one.
	Directories []string
	Waits       bool
}

// WireTag makes offer an added type.
func (offer) WireTag() uint16 { return 3010 }

// accepts reports whether the sender is a founder that votes without a charter.
func (o offer) accepts() bool { return !o.Waits && len(o.Directories) == 0 && o.Terms != "" }

// founding is the part of a process that follows these rules. Its methods run on the event loop, except as
// noted.
type founding struct {
	foundingHost
	host    *running
	waits   atomic.Bool
	founded chan struct{} // Closed when waits has ended.
	joins   bool
	// restored says that the founder begins on a backup. It is set at a first start, and while waiting.
	restored bool
	// needsInit says that this founder makes no charter without a permission.
	needsInit bool

	mu        sync.Mutex // Only the loop changes listens, charter and offers.
	listens   bool       // The listeningTime is not over.
	permitted bool       // By Init.
	charter   []string   // The directory of each founder. It is empty while there is none.
	offers    map[process.ID]offer
	greeted   map[process.ID]arrivedAs // The last greeting of each founder while there is no charter.
	callers   map[process.ID]error     // See called.
}

// foundingHost is what a Node or Registers gives to the founding.
type foundingHost struct {
	founders []process.ID // In ascending order.
	// terms describes what the files of all founders must have in common. It is empty for a newcomer.
	terms string
	// bind, unless it is nil, makes the directory refuse other terms from now on.
	bind func() error
	// reconnect tells the parts that packets to a peer were lost.
	reconnect func(p process.ID)
}

// arrivedAs is how a peer has greeted.
type arrivedAs struct {
	directory string
	start     storage.Start
}

// openFounding reads how far the founding has come.
func (r *running) openFounding(h foundingHost, c Config) error {
	stored, err := r.storage.Charter()
	if err != nil {
		return err
	}
	f := &founding{
		foundingHost: h, host: r, founded: make(chan struct{}), joins: c.Join,
		offers: map[process.ID]offer{}, greeted: map[process.ID]arrivedAs{}, callers: map[process.ID]error{},
	}
	r.founding = f
	f.waits.Store(stored.Waits)
	if !stored.Waits {
		close(f.founded)
	}
	at, tcp := r.port.listener.Addr().(*net.TCPAddr)
	f.listens = stored.Blank() && tcp && !at.IP.IsLoopback()
	if stored.Waits || r.storage.Incarnation() == 1 {
		if f.restored, err = restored(c, r.home.Storage.FS); err != nil {
			return err
		}
	}
	asks := f.listens || stored.Blank() && c.AwaitInit
	f.needsInit = asks && !c.AutoInit && !f.restored
	if len(stored.Directories) > 0 {
		f.founders = slices.Sorted(maps.Keys(stored.Directories))
		for _, p := range f.founders {
			f.charter = append(f.charter, stored.Directories[p])
		}
	}
	return f.remember(f.charter) // This also mends a lost peers.json.
}

// note keeps a greeting in memory, and reports whether that is all that may be done with it. It runs on the
// goroutine of the greeting.
func (f *founding) note(p process.ID, directory string, s link.Start) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	blank := f.waits.Load() && len(f.charter) == 0
	if blank {
		f.greeted[p] = arrivedAs{directory, storage.Start(s)}
	}
	return blank
}

// remember makes the links refuse all other directories of the founders than those of a charter.
func (f *founding) remember(charter []string) error {
	for i, directory := range charter {
		if p := f.founders[i]; p != f.host.id {
			if _, err := f.host.storage.Recognize(p, directory); err != nil {
				return err
			}
		}
	}
	return nil
}

// start is called once the parts are built, before the event loop runs. A sole founder on loopback that
// needs no Init has founded when it returns.
func (f *founding) start() error {
	if !f.waits.Load() {
		return nil
	}
	if err := f.step(); err != nil || !f.waits.Load() {
		return err
	}
	if f.listens {
		f.host.watcher.Go(f.listen)
	}
	f.host.watcher.Go(f.remind)
	return nil
}

// listen ends the listening in time. It runs on a goroutine of its own.
func (f *founding) listen() {
	if wait.For(f.host.stopped, listeningTime) != nil {
		return
	}
	f.host.inbox.Post(func() {
		f.mu.Lock()
		f.listens = false
		f.mu.Unlock()
		f.listeningChanged()
	})
}

// stillListens reports whether no charter may name this directory yet. The caller has locked mu.
func (f *founding) stillListens() bool {
	return len(f.charter) == 0 && (f.listens || len(f.callers) > 0)
}

// listeningChanged follows each change of stillListens.
func (f *founding) listeningChanged() {
	f.tellAll()
	f.advance()
}

// connected is called when a peer is connected, also again.
func (f *founding) connected(p process.ID) {
	if f.waits.Load() && slices.Contains(f.founders, p) {
		f.tell(p)
		f.advance()
	}
}

// hear handles an offer.
func (f *founding) hear(from process.ID, o offer) {
	if !f.waits.Load() {
		f.answer(from, o)
		return
	}
	if slices.Contains(f.founders, from) {
		f.mu.Lock()
		f.offers[from] = o
		f.mu.Unlock()
		f.advance()
	}
}

// answer handles an offer after the founding.
func (f *founding) answer(from process.ID, o offer) {
	if o.Waits {
		f.tell(from)
	} else if len(o.Directories) > 0 && f.host.liars == 0 {
		f.reconnect(from) // The peer has founded just now, and has dropped all packets until then.
	}
}

func (f *founding) tell(p process.ID) {
	s := f.host.storage
	o := offer{Lot: s.Start().Lot, Terms: f.terms, Directories: f.charter, Waits: f.waits.Load()}
	f.mu.Lock()
	if f.stillListens() {
		o.Lot = ""
	}
	f.mu.Unlock()
	f.host.links.Send(p, retransmit.Packet{From: s.Incarnation(), Body: o})
}

func (f *founding) tellAll() {
	for _, p := range f.others() {
		f.tell(p)
	}
}

// others returns the other founders. Any goroutine may call it.
func (f *founding) others() []process.ID {
	return slices.DeleteFunc(slices.Clone(f.founders), func(p process.ID) bool { return p == f.host.id })
}

// absent returns the founders that are not connected. Any goroutine may call it.
func (f *founding) absent() []process.ID {
	peers := f.host.links.Stats().Peers
	return slices.DeleteFunc(f.others(), func(p process.ID) bool { return peers[p].Connected })
}

// advance is step for a running process.
func (f *founding) advance() {
	if !f.waits.Load() || f.host.Err() != nil {
		return
	}
	if err := f.step(); err != nil {
		f.host.fail(err)
	}
}

// step follows the rules as far as the offers allow.
func (f *founding) step() error {
	if len(f.charter) == 0 {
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
func (f *founding) choose() []string {
	absent := f.absent()
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.stillListens() {
		return nil
	}
	own := slices.Index(f.founders, f.host.id)
	for _, p := range f.others() {
		o := f.offers[p]
		fits := o.Terms == f.terms && len(o.Directories) == len(f.founders)
		if fits && o.Directories[own] == f.host.storage.Directory() {
			return o.Directories
		}
	}
	if len(absent) > 0 || f.awaitsInit() {
		return nil
	}
	charter := make([]string, len(f.founders))
	for i, p := range f.founders {
		o, g := f.offers[p], f.greeted[p]
		alike := o.Lot != "" && o.Lot == g.start.Lot && o.Terms == f.terms && len(o.Directories) == 0
		switch {
		case p == f.host.id:
			charter[i] = f.host.storage.Directory()
		case alike || o.accepts():
			charter[i] = g.directory
		default:
			return nil
		}
	}
	return charter
}

// store makes a charter that of this directory, and offers it.
func (f *founding) store(charter []string) error {
	if f.bind != nil {
		if err := f.bind(); err != nil {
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
	// An acceptance names no directory. So only one counts that comes over a link which the charter allows.
	maps.DeleteFunc(f.offers, func(_ process.ID, o offer) bool { return o.accepts() })
	f.mu.Unlock()
	for i, p := range f.founders {
		if g, met := f.greeted[p]; met && g.directory == charter[i] {
			if err := f.host.storage.Meet(p, g.start); err != nil {
				return err
			}
		}
	}
	f.host.links.Recheck()
	f.tellAll()
	return nil
}

func (f *founding) write(charter []string, waits bool) error {
	directories := map[process.ID]string{}
	for i, p := range f.founders {
		directories[p] = charter[i]
	}
	return f.host.storage.SetCharter(storage.Charter{Directories: directories, Waits: waits})
}

// agreed reports whether all founders are known to have the stored charter.
func (f *founding) agreed() bool {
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
func (f *founding) found() error {
	if err := f.write(f.charter, false); err != nil {
		return err
	}
	f.waits.Store(false)
	f.host.tryGate()
	close(f.founded)
	f.host.log.WithField("founders", names(f.founders)).Info("the cluster is founded")
	f.tellAll()
	absent := f.absent()
	for _, p := range f.others() {
		if !slices.Contains(absent, p) {
			f.reconnect(p)
		}
	}
	return nil
}
