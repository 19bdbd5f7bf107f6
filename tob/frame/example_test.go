package frame_test

import (
	"fmt"

	"paxon/tob/frame"
)

// These are the bytes that the comments of frame.go and batch.go explain.
func ExampleAppendRun() {
	client := frame.Client{Process: 1, Incarnation: 2, Number: 0, Born: 17}
	fmt.Printf("% x\n", frame.AppendRun(nil, client, 5, [][]byte{[]byte("hi")}))
	fmt.Printf("% x\n", frame.AppendRun(nil, client, 6, [][]byte{[]byte("a"), []byte("bc")}))
	// Output:
	// 96 01 02 00 11 05 c4 02 68 69
	// 97 01 02 00 11 06 02 c4 07 c4 01 61 c4 02 62 63
}
