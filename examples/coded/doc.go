// Package coded is an example of registers of your own, made by wrapping the regular ones and their links.
// It is RS-Paxos (Mu et al., HPDC 2014). A copy stores a share of the value, and not the value. Any k shares
// give the value back, and each has 1/k of its size.
//
//	Implements   register.Array, around the registers of a variant; process.Quorums
//	Uses         retransmit.Net[register.Message], wrapped as well
//
// The name of the season has k: "coded=3". The folder paxon-coded is the command paxon with this season:
//
//	go run ./examples/coded/paxon-coded sim --variant coded=3+fall -n 5 --seeds 2000
//
// Three rules keep the properties of package register:
//
//	RS1 Quorums   any two quorums have k acceptors in common
//	RS2 Split     the WRITE to a copy has the share of that copy
//	RS3 Join      a read returns the value of the highest round among those of which it has k shares.
//	              Shares of one value count together, whichever rounds wrote them
//
// Say write(r, v) commits, and all higher rounds write v. By RS1, k copies of any read quorum have
// acknowledged that write. Each still has its share of v, from round r or a higher one. Every other value has
// a lower round. So by RS3 the read returns v. This is WC. Package internal/killboard/brokencoded has the
// season without RS1, and without the second sentence of RS3.
//
// Assumptions: stable storage, and (n + k) / 2 correct acceptors of n, rounded up. With k = 3 that is 4 of 5,
// where plain Paxos needs 3. SHA-256 has no collision that a proposer meets.
//
// Messages (no type is new):
//
//	WRITE     proposer → copy     with the share of that copy
//	ackREAD   copy → proposer     with its share; a damaged share makes the answer count as lost
//	DECISION  leader → all        with the whole value, because no copy has it
//
// Only WRITEs and copies shrink. Every process still delivers whole batches, and keeps them in its history.
// The arithmetic in shares.go is written to be read. A library with vector instructions is much faster.
//
// The files, in the order of reading: coded.go has the season and RS1, registers.go has RS2 and RS3, and
// shares.go has the code.
package coded
