// Package lookuptest gives tests a process whose name gets no answer or a late one, and one that is frozen.
package lookuptest
