package disks

import (
	"cmp"
	"fmt"
	"strconv"
)

// UnformattedError reports a directory that is not a shared disk. It was never formatted, or the disk that
// belongs there is not mounted.
type UnformattedError struct{ Path string }

func (e *UnformattedError) Error() string {
	return fmt.Sprintf("%s has no %s, expected a shared disk of this cluster: check that it is mounted "+
		"there; disks are formatted only before the first start of a cluster: replace a lost one by "+
		"\"paxon disks replace\"", e.Path, identityName)
}

// FormattedError reports a directory that cannot be formatted, because it is a shared disk already.
type FormattedError struct{ Path, Cluster string }

func (e *FormattedError) Error() string {
	return fmt.Sprintf("%s is a disk of cluster %q already: give another directory, or remove this one if "+
		"its cluster is no longer needed", e.Path, e.Cluster)
}

// IdentityError reports a shared disk that is not the expected one. Field is "format", "cluster", "number" or
// "set".
type IdentityError struct{ Path, Field, Found, Wanted string }

func (e *IdentityError) Error() string {
	return fmt.Sprintf("%s: its %s is %s, expected %s: check the order of the disks, and what is "+
		"mounted there", e.Path, e.Field, e.Found, e.Wanted)
}

// DuplicateError reports two disks that are the same directory.
type DuplicateError struct{ First, Second string }

func (e *DuplicateError) Error() string {
	return fmt.Sprintf("%s and %s are the same directory: give each disk a directory of its own",
		e.First, e.Second)
}

// CorruptError reports a file whose content is not what was written there.
type CorruptError struct {
	File, What string
	// Remedy says what to do. If it is empty, the disk must be replaced.
	Remedy string
}

func (e *CorruptError) Error() string {
	// A vote is only on a majority of the disks. Without this file, another majority could miss it.
	remedy := cmp.Or(e.Remedy, "keep the file, and replace the disk")
	return fmt.Sprintf("%s is corrupt: %s; %s", e.File, e.What, remedy)
}

// LockedError reports a disk that another process with the same id uses.
type LockedError struct {
	File string
	Err  error
}

func (e *LockedError) Error() string {
	return fmt.Sprintf("%s is locked (%v), so another process with this id uses the disk: stop that one, "+
		"or check that this one has its own configuration file", e.File, e.Err)
}

// Unwrap returns the error of the file system.
func (e *LockedError) Unwrap() error { return e.Err }

// CountError reports that too few disks were given.
type CountError struct{ Count int }

func (e *CountError) Error() string {
	return "got " + strconv.Itoa(e.Count) + " disks, expected at least 1: give 3 if the cluster must go on " +
		"without one of them"
}
