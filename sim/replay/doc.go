// Package replay plays schedules of simulated runs from their files, so that a violation that was found
// once stays a test.
//
//	Implements   Variant, Read, Holds, Falls; and In, for programs with seasons of their own
//	Uses         sim.Schedule; seasons/catalog and internal/killboard/flawed for the compositions
//	             that files name
//	Used by      tests beside a schedule, paxon sim, and package explore/setting
//
// For a composition that is in no catalog, call sim.Schedule.Play.
package replay
