// Command halves is the program of docs/etcd-judges.md with a mistake: two readers can miss two writers.
package main

import (
	"fmt"

	"paxon/examples/etcd/program"
	"paxon/process"
	"paxon/seasons"
)

const readers, writers = 2, 2

func main() {
	program.Main(seasons.Season{
		Name:      "pairs",
		Assumes:   "that three of four processes are correct",
		Registers: true,
		Takes:     []seasons.Claim{seasons.MajorityQuorums},
		Check: func(processes int) error {
			if processes != 4 {
				return fmt.Errorf("%d processes: expected 4", processes)
			}
			return nil
		},
		Apply: func(v seasons.Variant) seasons.Variant {
			v.Enough = func(reading bool, _, acked []process.ID) bool {
				return len(acked) >= readers || !reading && len(acked) >= writers
			}
			return v.WithAnyQuorums()
		},
	})
}
