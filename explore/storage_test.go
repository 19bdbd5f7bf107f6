package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/process"
)

func TestARecordSharesNoMemoryWithItsPart(t *testing.T) {
	type record struct{ Words []string }
	m := model(func(h *explore.Host) explore.Part {
		disk := process.DiskOf[record](h.Store(), 0)
		for _, stored := range disk.Stored {
			if stored.Words[0] != "put" {
				panic(stored.Words[0])
			}
			stored.Words[0] = "changed after Stored"
		}
		return &toy{receive: func(part *toy, _ process.ID, _ process.Message) {
			if part.Heard == nil {
				part.Heard = []string{"put"}
				disk.Put(0, record{part.Heard}, nil)
				part.Heard[0] = "changed after Put"
			}
		}}
	})
	m.Crashes, m.Recoveries = 2, 2
	m.Calls[0] = []explore.Call{tell("store")}
	require.Nil(t, search(t, explore.Config{Model: m}).Violation)
}

func TestAMessageSharesNoMemoryWithAPart(t *testing.T) {
	type words struct{ Of []string }
	m := model(func(*explore.Host) explore.Part {
		return &toy{receive: func(part *toy, _ process.ID, m process.Message) {
			part.Heard = m.(words).Of
			if part.Heard[0] != "sent" {
				panic(part.Heard[0])
			}
			part.Heard[0] = "changed by the receiver"
		}}
	})
	m.Calls[0] = []explore.Call{{Name: "send", Do: func(h *explore.Host) {
		sent := words{[]string{"sent"}}
		explore.Links[words](h).Send(2, sent)
		sent.Of[0] = "changed by the sender"
	}}}
	require.Nil(t, search(t, explore.Config{Model: m}).Violation)
}

func TestStoredAfterTheStartFails(t *testing.T) {
	m := model(func(h *explore.Host) explore.Part {
		return &toy{receive: func(*toy, process.ID, process.Message) {
			h.Store().Stored(0, func(uint64, process.Record) bool { return true })
		}}
	})
	m.Calls[0] = []explore.Call{tell("look")}
	violation := search(t, explore.Config{Model: m}).Violation
	require.NotNil(t, violation)
	require.Contains(t, violation.Detail, "read all records in the constructor")
}
