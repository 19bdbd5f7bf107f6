// Package ids treats lists of processes as sets.
package ids
