package memory

import "fmt"

// UnformattedError reports a directory that has no segments.
type UnformattedError struct{ Dir string }

func (e *UnformattedError) Error() string {
	return fmt.Sprintf("%s has no segments: for a new cluster, run \"paxon memory format\" first; if this "+
		"cluster has run before, %s", e.Dir, anew)
}

// anew is the remedy for segments that are lost.
const anew = "restore a backup of a process into a new cluster, with new segments"

// FormattedError reports a directory that cannot be formatted, because it has segments already.
type FormattedError struct{ Dir string }

func (e *FormattedError) Error() string {
	return e.Dir + " has segments already: give another directory, or remove this one if its cluster is no " +
		"longer needed"
}

// MismatchError reports a segment that is not the expected one. Field is a key of its header.
type MismatchError struct{ Path, Field, Found, Wanted, Remedy string }

func (e *MismatchError) Error() string {
	return fmt.Sprintf("%s has %s %s, expected %s: %s", e.Path, e.Field, e.Found, e.Wanted, e.Remedy)
}

// mismatch returns a *MismatchError if two values print differently.
func mismatch(path, field string, found, wanted any, remedy string) error {
	if f, w := fmt.Sprint(found), fmt.Sprint(wanted); f != w {
		return &MismatchError{path, field, f, w, remedy}
	}
	return nil
}

// CorruptError reports a file that is no whole segment.
type CorruptError struct{ Path, What string }

func (e *CorruptError) Error() string { return fmt.Sprintf("%s is corrupt: %s", e.Path, e.What) }
