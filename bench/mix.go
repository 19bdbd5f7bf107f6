package bench

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"paxon/bench/internal/keys"
	"paxon/process"
)

// Mix says what the messages of a load are. With the zero Mix they are all alike. With any other, each is a
// read, or a write with the payload "write KEY ", as generalized.Keys reads it. Shares are in percent.
type Mix struct {
	// Keyed asks for keys although all other fields are zero. Run sets it for every Mix but the zero one.
	Keyed bool `json:"keyed"`
	// Keys is how many keys there are, named "0" and so on. With 0, each write has a key of its own.
	Keys int `json:"keys,omitempty"`
	// Distribution is "uniform" or "zipfian". "" is uniform.
	Distribution string `json:"distribution,omitempty"`
	// Conflicts is the share of the messages that go to the one key "hot" instead.
	Conflicts float64 `json:"conflictsPercent"`
	// Homed gives each key a home: Setting.At divides the Keys among its places, by their shares and in their
	// order. Locality is the share of the messages that come from the home of their key. The others come from
	// the other places. Without Homed, the place of a message has nothing to do with its key.
	Homed    bool    `json:"homed,omitempty"`
	Locality float64 `json:"localityPercent"`
	// Reads is the share of linearizable reads, as by node.Node.AwaitKey. They choose their keys as writes
	// do, but with 0 Keys they read one that is never written.
	Reads float64 `json:"readsPercent"`
}

// Payload makes the payload of a write of a load with a Mix, in place of "write KEY ". It gets the key and
// the process that broadcasts. It may be called on several goroutines, each with its own random numbers.
//
// The load fills the result up to Setting.Size with spaces, and puts 16 bytes of its own at the end, by which
// it checks the deliveries. A result that leaves no room for those is an error.
type Payload = func(key string, at process.ID, random *rand.Rand) []byte

// leastKeyedSize has room for the longest key and the seal.
const leastKeyedSize = 48

func (s Setting) keyed() bool { return s.Mix != Mix{} }

// uneven reports whether the broadcasters of an open loop may have different shares.
func (s Setting) uneven() bool { return s.Rate > 0 && (s.Mix.Homed || !s.At.isWord()) }

// own reports whether the load is more than like messages at one of the four words of At.
func (s Setting) own() bool { return s.keyed() || !s.At.isWord() }

// words has the values of a Mix for names of settings, each after a separator.
func (m Mix) words(separator string) (text string) {
	if m == (Mix{}) {
		return ""
	}
	add := func(name string, value any) { text += fmt.Sprint(separator, name, "=", value) }
	if m.Keys > 0 {
		add("keys", m.Keys)
		add("distribution", m.Distribution)
	}
	add("conflicts", m.Conflicts)
	if m.Homed {
		add("locality", m.Locality)
	}
	add("reads", m.Reads)
	return text
}

// checkMix returns a *ConfigError if the Mix is invalid, or does not suit the rest of the setting.
func (s Setting) checkMix() error {
	m := s.Mix
	for i, share := range []float64{m.Conflicts, m.Locality, m.Reads} {
		if !(share >= 0 && share <= 100) {
			return wrong([]string{"conflicts", "locality", "reads"}[i], share, "0 to 100 percent")
		}
	}
	switch {
	case !s.keyed():
	case !slices.Contains([]string{"", keys.Uniform, keys.Zipfian}, m.Distribution):
		return wrong("distribution", m.Distribution, "uniform or zipfian")
	case m.Keys < 0 || m.Keys == 0 && (m.Homed || m.Distribution != ""):
		return wrong("keys", m.Keys, "1 or more")
	case m.Homed && (s.Rate == 0 || s.Processes < 2):
		return wrong("locality", m.Locality, "--rate and at least 2 processes with it")
	case s.Size < leastKeyedSize:
		return wrong("size", s.Size, fmt.Sprintf("at least %d bytes for a load with keys", leastKeyedSize))
	case s.Fault != "":
		return wrong("kill", s.Fault,
			"none of --conflicts, --locality, --reads, --keys and --distribution with it; "+
				"leader@50% takes them")
	}
	return nil
}
