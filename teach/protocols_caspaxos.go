package teach

const changeLines = `Proposer
Pick a round k of its own, never used before. Send READ(k) to all copies | READ
s = the state of the highest round in a quorum of ackREADs | receive:ackREAD return:read
!Send WRITE(k, f(s)). A read writes s back | WRITE
Answer after a quorum of ackWRITEs | receive:ackWRITE answers
!After its own write, go on from that state without a READ, until a nack |
!After a nack, read again. Apply f only if s lacks the mark of each earlier attempt | abort
` + classicCopy + `Collector
!Write the tombstone to all copies, not only to a quorum | INSTALL
!All proposers forget the key, go above its round, and get older. An open attempt keeps the key | ` +
	`ADVANCE ADVANCED
!All copies refuse younger proposers | FORBID FORBIDDEN
!Then each removes that very tombstone, unless it has promised a later round | REMOVE REMOVED
`
