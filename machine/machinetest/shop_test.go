package machinetest_test

import (
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"paxon/machine"
	"paxon/machine/machinetest"
)

// stock is the replicated state of a shop.
type stock struct {
	Items map[string]int
	Sold  int
	Fresh time.Time // An item is on offer until then.
}

// shop is a machine with at most one mistake.
type shop struct {
	stock
	flaw machinetest.Mistake
	old  bool // Version 1 has no "clear".
}

func (m *shop) Apply(c machine.Command) []byte {
	defer clear(c.Bytes) // That is no mistake.
	now, items := c.Time, slices.Sorted(maps.Keys(m.Items))
	switch m.flaw {
	case machinetest.ReadsClock:
		now = time.Now().Truncate(time.Second) // No real clock would show this in a short test.
	case machinetest.MapOrder:
		items = slices.Collect(maps.Keys(m.Items))
	default:
	}
	switch verb, item, _ := strings.Cut(string(c.Bytes), " "); {
	case verb == "add":
		m.Items[item]++
		m.Fresh = now.Add(time.Minute).UTC()
	case verb == "sell" && (m.Items[item] > 0 || m.flaw == machinetest.BreaksInvariant):
		if m.Items[item]--; m.Items[item] == 0 {
			delete(m.Items, item)
		}
		m.Sold++
		return fmt.Append(nil, "sale ", m.Sold)
	case verb == "clear" && !m.old && (c.Version >= 2 || m.flaw == machinetest.IgnoresVersion):
		clear(m.Items)
	case verb == "list":
		return fmt.Append(nil, items, " on offer: ", now.Before(m.Fresh))
	default:
		return []byte("refused")
	}
	return []byte("ok")
}

func (m *shop) Snapshot() (machine.Image, error) {
	copied := m.stock
	if m.flaw != machinetest.SharesState {
		copied.Items = maps.Clone(m.Items)
	}
	if len(m.Items) == 0 && m.flaw == machinetest.Fails {
		copied.Items = nil
	}
	if m.flaw == machinetest.LosesState {
		copied.Sold = 0
	}
	return func(w io.Writer) error { return gob.NewEncoder(w).Encode(copied) }, nil
}

func (m *shop) Restore(r io.Reader) error {
	switch m.flaw {
	case machinetest.KeepsState:
	case machinetest.Fails:
		m.stock = stock{}
	default:
		m.stock = stock{Items: map[string]int{}}
	}
	return gob.NewDecoder(r).Decode(&m.stock)
}

// shopping is the program of a shop. Its callers sell only what they see.
func shopping(flaw machinetest.Mistake) machinetest.Program[*shop] {
	return machinetest.Program[*shop]{
		New: func() *shop { return &shop{Items: map[string]int{}, flaw: flaw} },
		Command: func(r *rand.Rand, m *shop) []byte {
			switch item := string(rune('a' + r.IntN(3))); {
			case r.IntN(4) == 0:
				return []byte("list")
			case r.IntN(16) == 0:
				return []byte("clear")
			case m.Items[item] > 0:
				return []byte("sell " + item)
			default:
				return []byte("add " + item)
			}
		},
		Seeds: 200,
	}
}

func showShop(m *shop) string { return fmt.Sprint(m.Items, " sold ", m.Sold, " until ", m.Fresh) }

func inStock(m *shop) error {
	for _, item := range slices.Sorted(maps.Keys(m.Items)) {
		if m.Items[item] < 0 {
			return errors.New(item + " is oversold")
		}
	}
	return nil
}

func oldShop() machine.Machine { return &shop{Items: map[string]int{}, old: true} }
