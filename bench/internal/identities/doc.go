// Package identities holds the figures of a benchmark to arithmetic. This is the property B9 of package
// bench.
//
//	Implements   Check: the identities of a point; CheckFormats: those between the formats of a run
//	Used by      tests: bench/peers/draws applies them to drawn command lines
//
// The identities hold under any load of the machine, so none bounds a time from above. The only tolerances
// are the digits of a format, and the width of a histogram's bucket.
//
//	I1 Count        the measured time is at least the duration, and rate times time is the count
//	I2 Percentiles  each percentile has its rank in the histogram
//	I3 In flight    in a closed loop, the latencies fit the messages in flight (Little's law)
//	I4 Due          in an even open loop, each message that was due has a latency
//	I5 Distance     no latency, and no least latency, is below the round trip to a majority
//	I6 Link         no rate is above an emulated link
//	I7 Wire         the wire has at least the payload for each other member of a majority
//	I8 Gap          the gaps fill the measured time. In an even open loop, max covers the longest gap
//	I9 Parts        the timeline and the windows of a fault have no more answers than the whole
//	I10 Medians     the figures of a point are the median and the range of its repetitions
//	I11 Formats     the table, benchstat, the pictures and the closing sentence have the values of the JSON
//	I12 Absent      a cost that a system does not report is absent, and not 0
//
// Two relations are no identities, because the scheduler may stop a closed loop between an answer and its
// next message. That time belongs to a gap, and to no latency. So I3 has no lower bound, and I8 does not
// compare a closed loop's max with its gap.
//
// TestWrongFigures and TestWrongFormats have a wrong figure for each identity.
package identities
