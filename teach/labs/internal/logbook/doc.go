// Package logbook carries the lines of kit.Log to the judge or the server that runs a learner's part.
package logbook
