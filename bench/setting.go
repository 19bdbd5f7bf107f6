package bench

import (
	"cmp"
	"fmt"
	"strconv"

	"paxon/bench/internal/keys"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// At says which processes broadcast. It is one of the four words below, or has shares of the load:
//
//	Paris+Tokyo        these places of Config.Places, with equal shares
//	Paris=80+all=20    shares of any sum; a name is a place, a process such as p2, or one of the words
//	Paris/Tokyo        the load moves: each stage has an equal part of the measured time
//
// Shares and moves need a Rate. The words mean the processes that they stand for when the load begins.
type At string

// The words of At.
const (
	AtLeader At = "leader" // The process that all processes trust as the leader.
	AtOther  At = "other"  // The first that is not the leader.
	AtOthers At = "others" // All but the leader.
	AtAll    At = "all"    // Every process.
)

// Storage says how Paxon keeps its log.
type Storage string

// The values of Storage.
const (
	// DefaultStorage keeps the whole history, and makes the files of the log under load.
	DefaultStorage Storage = "defaults"
	// TunedStorage retains 32 MiB of the history, as the drivers of other systems do, and makes the files of
	// the log before the load.
	TunedStorage Storage = "tuned"
)

// Setting is one point to measure: a cluster, and a load on it.
type Setting struct {
	Processes int `json:"processes"` // 1 to MaxProcesses, all of them new.
	// System is another system that Config.Peers has, "" for Paxon. It has no Variant, Storage, Window
	// and Batch.
	System string `json:"system,omitempty"`
	// Variant is the name of a variant in Config.Catalog; "" is the default.
	Variant string `json:"variant"`
	// Storage is that of Paxon. For "", Run sets TunedStorage with Config.Prepare, and else DefaultStorage.
	Storage Storage `json:"storage,omitempty"`
	// Fsync says that the storage calls fsync. It must be false for a variant that stores nothing, and
	// true for one with shared disks.
	Fsync bool `json:"fsync"`
	// Volatile says that the variant stores nothing, so that there is nothing to fsync. Run sets it.
	Volatile bool `json:"volatile,omitempty"`
	// TLS links the processes by mutual TLS. Run sets it for a Byzantine variant, which also gets keys to
	// sign with. Another System ignores it.
	TLS bool `json:"tls,omitempty"`
	// InProcess runs all processes of the cluster in one process of the operating system, still linked by
	// TCP. Otherwise each has a process of its own.
	InProcess bool `json:"inProcess"`
	// Window is how many instances a leader has in flight (tob.Limits.Window): with 1 it decides one
	// after the other. Batch is the most bytes of messages in one instance (tob.Limits.Batch). A longer
	// message has an instance of its own, so with 1 each message has one. For both, 0 is the default of
	// package seasons.
	Window uint64 `json:"window"`
	Batch  int    `json:"batchBytes"`
	// Bandwidth limits the uplink and the downlink of each process, in bits a second. 0 is no limit.
	Bandwidth int64 `json:"bitsPerSecond,omitempty"`

	At   At  `json:"at"`        // "" is AtLeader.
	Size int `json:"sizeBytes"` // Of a payload, MinSize to MaxSize.
	// Outstanding is for a closed loop: how many messages each broadcaster keeps in flight, 1 to
	// MaxOutstanding. Rate is for an open loop: how many messages a second are due in total, spread
	// over the broadcasters as At says. One of the two is 0.
	Outstanding int     `json:"outstanding,omitempty"`
	Rate        float64 `json:"ratePerSecond,omitempty"`
	// Callers gives each outstanding message a goroutine that makes one blocking call at a time. Otherwise
	// one goroutine submits all that there is room for.
	Callers bool `json:"callers,omitempty"`
	// Poisson has the messages of an open loop due like those of many independent clients, and not evenly.
	Poisson bool `json:"poisson,omitempty"`
	// Fault happens in the middle of the measured time, "" for an undisturbed measurement of speed. The load
	// is then one client, at a follower if the system forwards messages. At is ignored.
	Fault Fault `json:"fault,omitempty"`
	// Mix gives the load keys and reads.
	Mix Mix `json:"mix,omitzero"`
}

// Bounds of a Setting.
const (
	MaxProcesses   = 20
	MinSize        = 8       // A payload begins with its number.
	MaxSize        = 8 << 20 // What a process takes by default.
	MaxOutstanding = 1 << 16
	MaxRate        = 1e8
	maxWindow      = 1 << 12
)

// withDefaults returns the setting with defaults for missing values, and the name of its variant as the
// catalog has it.
func (s Setting) withDefaults(of *catalog.Catalog) Setting {
	if s.At == "" {
		s.At = AtLeader
	}
	s.Mix.Keyed = s.keyed()
	if s.Mix.Keys > 0 {
		s.Mix.Distribution = cmp.Or(s.Mix.Distribution, keys.Uniform)
	}
	if s.System != "" {
		return s
	}
	limits := seasons.DefaultOptions().Limits
	if s.Variant == "" {
		s.Variant = catalog.Default
	}
	if v, err := of.ByName(s.Variant); err == nil {
		s.Variant = v.Name // In the order that all use.
		s.Volatile = v.Storage != seasons.Stable && !v.Disks
		s.TLS = s.TLS || v.Liars != nil
	}
	if s.Window == 0 {
		s.Window = limits.Window
	}
	if s.Batch == 0 {
		s.Batch = limits.Batch
	}
	return s
}

// mostOutstanding is how many messages a broadcaster may have in flight.
func (s Setting) mostOutstanding() int {
	if s.Rate > 0 {
		return openRoom(s.Size)
	}
	return s.Outstanding
}

// Load returns a short name of the load: "C=64", "callers=64" or "rate=1000".
func (s Setting) Load() string {
	if s.Rate > 0 {
		return "rate=" + strconv.FormatFloat(s.Rate, 'f', -1, 64)
	}
	if s.Callers {
		return fmt.Sprintf("callers=%d", s.Outstanding)
	}
	return fmt.Sprintf("C=%d", s.Outstanding)
}

// String returns the setting in a line. All its values must be set.
func (s Setting) String() string {
	if fault := s.Fault; fault != "" {
		s.Fault = ""
		return fmt.Sprintf("fault=%s %s", fault, s.String())
	}
	if bits := s.Bandwidth; bits != 0 {
		s.Bandwidth = 0
		return fmt.Sprintf("%s bandwidth=%d", s.String(), bits)
	}
	if s.System != "" {
		load := s.Load() + s.Mix.words(" ")
		if s.At != AtLeader && s.At != "" {
			load += " at=" + string(s.At)
		}
		return fmt.Sprintf("system=%s fsync=%s size=%d %s", s.System, onOff(s.Fsync), s.Size, load)
	}
	return fmt.Sprintf("processes=%d variant=%s fsync=%s window=%d batch=%d at=%s size=%d %s%s",
		s.Processes, s.who(), onOff(s.Fsync), s.Window, s.Batch, s.At, s.Size, s.Load()+s.Mix.words(" "),
		map[bool]string{true: " in-process"}[s.InProcess]+map[bool]string{true: " tls"}[s.TLS])
}

func onOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}

// Of returns the processes that one of the four words stands for, in a cluster of so many.
func (a At) Of(processes int, leader process.ID) []process.ID {
	var at []process.ID
	for i := range processes {
		id := process.ID(i + 1)
		switch {
		case a == AtAll,
			a == AtLeader && id == leader,
			a == AtOthers && id != leader,
			a == AtOther && id != leader && len(at) == 0:
			at = append(at, id)
		}
	}
	return at
}

// Dimensions are lists of values for the fields of a Setting.
type Dimensions struct {
	Processes    []int
	Variants     []string
	Storages     []Storage
	Fsync        []bool
	Windows      []uint64
	Batches      []int
	Bandwidths   []int64
	At           []At
	Sizes        []int
	Mixes        []Mix
	Outstandings []int     // Closed loops,
	Callers      []int     // those of blocking callers,
	Rates        []float64 // and open ones after them.
	Poisson      bool      // See Setting.
	InProcess    bool
	TLS          bool
	// Catalog has the variants; nil means those of Paxon.
	Catalog *catalog.Catalog
}

// Settings returns the product of all dimensions. The last one changes fastest. An empty list stands for
// the zero value. A variant that stores nothing appears only with Fsync false, and one with shared disks
// only with true. The settings are not checked.
func (d Dimensions) Settings() []Setting {
	all := []Setting{{InProcess: d.InProcess, TLS: d.TLS}}
	all = product(all, d.Processes, func(s *Setting, n int) { s.Processes = n })
	all = product(all, d.Variants, func(s *Setting, v string) { s.Variant = v })
	all = product(all, d.Storages, func(s *Setting, kept Storage) { s.Storage = kept })
	all = product(all, d.Fsync, func(s *Setting, on bool) { s.Fsync = on })
	all = product(all, d.Windows, func(s *Setting, w uint64) { s.Window = w })
	all = product(all, d.Batches, func(s *Setting, b int) { s.Batch = b })
	all = product(all, d.Bandwidths, func(s *Setting, bits int64) { s.Bandwidth = bits })
	all = product(all, d.At, func(s *Setting, at At) { s.At = at })
	all = product(all, d.Sizes, func(s *Setting, n int) { s.Size = n })
	all = product(all, d.Mixes, func(s *Setting, m Mix) { s.Mix = m })
	all = product(all, d.loads(), func(s *Setting, l amount) {
		s.Outstanding, s.Callers, s.Rate, s.Poisson = l.c, l.callers, l.rate, d.Poisson && l.rate > 0
	})
	return distinct(all, d.Catalog)
}

// amount is a load of any kind.
type amount struct {
	c       int
	callers bool
	rate    float64
}

func (d Dimensions) loads() (all []amount) {
	for _, c := range d.Outstandings {
		all = append(all, amount{c: c})
	}
	for _, c := range d.Callers {
		all = append(all, amount{c: c, callers: true})
	}
	for _, r := range d.Rates {
		all = append(all, amount{rate: r})
	}
	return all
}

// product gives each setting once for each value.
func product[T any](settings []Setting, values []T, set func(*Setting, T)) []Setting {
	if len(values) == 0 {
		return settings
	}
	var all []Setting
	for _, s := range settings {
		for _, v := range values {
			set(&s, v)
			all = append(all, s)
		}
	}
	return all
}

// distinct has each variant be there with the Fsync that it can have, and each setting once.
func distinct(settings []Setting, of *catalog.Catalog) []Setting {
	var kept []Setting
	seen := map[Setting]bool{}
	for _, s := range settings {
		if s.System != "" {
			kept = append(kept, s)
			continue
		}
		if v, err := of.ByName(s.withDefaults(of).Variant); err == nil {
			s.Fsync = s.Fsync && v.Storage == seasons.Stable || v.Disks
		}
		if !seen[s] {
			seen[s] = true
			kept = append(kept, s)
		}
	}
	return kept
}
