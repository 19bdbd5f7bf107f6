// Package proven is the round-based register among processes that lie. A read leaves a proof of its result,
// and the copies accept only a write that the proof allows. seasons/byzantine/README.md has the argument.
//
//	Implements   register.Array: Registers, by New
//	Uses         process.Net, process.Signer, process.Disk; views from outside (omega/views)
//	Requests     Read and Write in the Round of the view; Enter, Tick
//	Indications  Config.Decided at every process, Config.Entered
//
// Properties, for correct processes:
//
//	BV Validity      Config.Vouch has accepted each decided value: its messages are signed by their clients
//	BA Agreement     no two processes decide differently
//	BC Certificate   a process drops votes only below a checkpoint, which it can show to the others
//	BT Termination   all processes decide, once they stay in the view of a correct leader with timely links
//
// Assumptions: at most Rules.Liars processes lie, or lose their storage. Links prove their sender. Signatures
// and digests cannot be forged. The members and Config.Window are the same at all processes.
//
// Messages (* is signed). All may be lost, and Tick sends them again:
//
//	ACCEPT!*       leader → all   the value of an instance in this view
//	VERIFY*        all → all      I have this proposal and no other; durable first; only with ThreeSteps
//	ACCEPTED       all → all      my vote, durable first; n − f equal ones decide
//	VIEWCHANGE*    all → leader   my checkpoint and my votes; the view is durable first
//	FETCH, VALUE   any → any      the value of a digest
//	NEWVIEW        leader → all   n − f VIEWCHANGEs
//	COUNTERSIGN*   all → leader   I have checked them, and they force these values
//	OPEN           leader → all   f + 1 processes have countersigned
//	STABLE*        all → all      I have delivered all below this instance durably
//	EVIDENCE       any → any      a leader has signed two values
//	STATUS         all → all      how far I am
//	RESUME         to itself      look at the operations that wait
//
// One read serves all instances of a view: VIEWCHANGE to OPEN. View 1 needs none.
package proven
