// Package violation leaves a folder that explains why a property does not hold in a simulated run, and that
// keeps the run as a test.
//
//	README.txt         what does not hold, why, which interventions are enough for it, and the commands;
//	                   for a panic also its stack
//	schedule.json      the shortest schedule found in which it does not hold
//	minimal.ndjson     the trace of that schedule
//	minimal.svg        its space-time diagram; several pages are minimal-1.svg and so on
//	run.ndjson         the trace of the run that was found
//	schedule_test.go   a test that plays the schedule
//
// The schedule comes from the run that was found. If that does not end in two different values of messages
// for one instance, a plainer run is used instead, if there is one: see sim.Violation.Plain.
//
// Minimising is bounded by a number of runs, and by Case.Patience.
//
// The folder is written under another name and renamed when it is complete. Nothing is ever overwritten.
package violation
