package caspaxostest

import (
	"fmt"
	"slices"
	"time"

	"paxon/caspaxos"
	"paxon/process"
)

// scripts are the stories that the suite tells. The kill board numbers them in this order.
func scripts() []script {
	return slices.Concat(
		roundScripts(), collectionScripts(), memberScripts(), learnerScripts(), diskScripts(), editScripts(),
		holeScripts(),
	)
}

// calm makes processes act less by themselves. They look for tombstones, and for unfinished changes of
// membership, every second or two, not every ten to twenty milliseconds.
func calm(p *plan) { p.options.Limits.Collect, p.collects = time.Second, false }

// smallLimits let few messages wait for a process.
func smallLimits(p *plan) { p.options.Limits.Kept, p.options.Limits.Keys = 128, 16 }

// fewMessages lets fewer answers wait for a process than lists may be in progress.
func fewMessages(p *plan) { p.options.Limits.Kept, p.options.Limits.Keys = 10, 2 }

// fiveMembers makes p4 and p5 members, too.
func fiveMembers(p *plan) { p.initial = caspaxos.Initial(ids(1, 2, 3, 4, 5)) }

func calmFiveMembers(p *plan) {
	calm(p)
	fiveMembers(p)
}

// smallAccepts has four members. Any two of them can accept, and any three can prepare.
func smallAccepts(p *plan) {
	all := ids(1, 2, 3, 4)
	p.initial = caspaxos.Flexible(all,
		caspaxos.Quorums{Among: all, Least: 3}, caspaxos.Quorums{Among: all, Least: 2})
}

func ids(all ...process.ID) []process.ID { return all }

// numbered is the key of a number, from 0 on.
func numbered(i int) string { return fmt.Sprintf("k%d", i) }
