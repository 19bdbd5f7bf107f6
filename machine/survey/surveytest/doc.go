// Package surveytest checks the reads of a variant, without a state machine on top. Run it for a season that
// uses seasons.KeepSurveys, and for one that offers a seasons.Lease.
//
//	Implements   Check, by scripts and random runs; Watch and Probe for other hosts, such as package explore
//	Uses         sim, machine/survey
//
// Properties:
//
//	SM3 Latest   a read returns an instance above all that any process had delivered before the call;
//	             for a read of one key, above all such instances that write the key
//	Progress     each read at a process that stays up returns, and that process has delivered all below
//
// The scripts measure how long a lease lasts, and stretch their delays to fit. A random run is over within
// seconds, so it says most about a lease of some 20 ms.
//
// Random runs have the faults of sim.Storm. Besides, clocks differ in rate by up to 8 %, and processes are
// stopped. A stopped process serves reads before it notices any timer or message.
//
// Package internal/killboard/brokensurvey has the reads that these checks must find.
package surveytest
