package retransmit

import "paxon/process"

// Packet is what travels between two processes: one message of a part, or none, and the numbers of
// retransmission. Seq and Base are for the messages from the sender to the receiver, and Ack is for
// those in the other direction.
type Packet struct {
	// From is the sender's incarnation. If the receiver has heard of a later one, it drops the packet.
	From process.Incarnation
	// To is the receiver's incarnation as far as the sender knows, or 0. Ack counts only if To is right.
	To process.Incarnation
	// Seq numbers the messages that From has s-sent to this receiver, from 1. It is 0 for a plain send.
	// Without a Body it numbers a probe or its echo (pipe.go).
	Seq uint64
	// Base is the lowest number that the sender may still send again. All messages below it are
	// acknowledged or cancelled, and the receiver need not wait for them. To the process itself it is the
	// number of an s-sent message, and Seq is 0.
	Base uint64
	// Ack acknowledges all numbers up to this one, from incarnation To. They are received, or were
	// cancelled.
	Ack uint64
	// Body is the message, nil in a packet that only carries an acknowledgement.
	Body process.Message
}
