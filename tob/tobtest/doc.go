// Package tobtest is the conformance suite of total order broadcast. It takes a whole composition of
// parts, runs it under faults, and reports each property of package tob that does not hold.
//
//	Implements   Run for go test, Check for any other program, CheckBy for wrapped broadcasts
//	Uses         conformance.Assumptions, sim.Run, sim.Monitor, explore.Broadcast
//
// Properties:
//
//	TO1 to TO6                     as in package tob
//	Non-triviality                 within small bounds, some run delivers a message, and its caller is told
//	Hygiene: silent                a constructor sends nothing
//	Hygiene: encodable             real processes can encode all types of message and record
//	Hygiene: deterministic         the same seed gives the same trace, byte for byte, and a repeated
//	                               search finds the same
//	Hygiene: done at most once     done is called at most once, not after a crash, and not if the
//	                               broadcast has returned a final outcome
//	Hygiene: never synchronously   done is called after the broadcast has returned
//	Hygiene: no panic              no part panics; the failure has the seed or script, and the stack
//
// All other properties of package sim are checked as well, by their names there: those of registers,
// consensus, leadership and bandwidth.
//
// Some properties say that something happens in the end. In a run, the end is Bound of virtual time
// after the last fault.
//
// # Layers
//
//	script        a few scenarios, such as a process that is cut off and comes back
//	exhaustive    all states within small bounds. In one search, p1 broadcasts while a process crashes and
//	              recovers. In the other, p2 broadcasts while p1 and p2 may lead. Each search ends after
//	              10,000 states, or Assumptions.Schedules. Run logs a search that is cut there. Such a
//	              search checks neither determinism nor non-triviality.
//	persistence   a crash at each operation on the disk of each process, at three times: before it is
//	              durable, when it is durable and not reported yet, and right after the report. Each
//	              of the first 8 Puts of a process's own parts also hangs, while the process broadcasts.
//	              The process then crashes, restarts, and broadcasts at once.
//	seeds         random faults. Failures of TO1 and TO2 are listed as the layer progress.
//	hygiene       the rest. The layers script and persistence check how done is called.
package tobtest
