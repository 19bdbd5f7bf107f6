package tob_test

import (
	"fmt"

	"paxon/tob"
)

// A Position says from where on deliveries are still to be read. It can be kept as text.
func ExamplePosition() {
	kept := tob.Position{Instance: 7, Offset: 2}.String()
	from, err := tob.ParsePosition(kept)
	if err != nil {
		panic(err)
	}
	fmt.Println(kept, from.Less(tob.Position{Instance: 8}))
	// Output: 7/2 true
}

// A batch is what one instance delivers. node.Config.DeliverBatch gets a Scanner for each.
func ExampleScanner() {
	client := tob.Client{Process: 1, Incarnation: 1, Number: 1}
	batch := tob.Scan(tob.AppendRun(nil, client, 1, [][]byte{[]byte("a"), []byte("b")}))
	for batch.Next() {
		m := batch.Message()
		fmt.Printf("%v %d %s\n", m.Client, m.Sequence, m.Payload)
	}
	// Output:
	// p1.1.1.0 1 a
	// p1.1.1.0 2 b
}
