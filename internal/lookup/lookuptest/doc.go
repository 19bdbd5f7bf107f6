// Package lookuptest gives tests a process whose name gets no answer, and one that is frozen.
package lookuptest
