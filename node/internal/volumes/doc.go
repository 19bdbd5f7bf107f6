// Package volumes finds a volume that /etc/fstab promises for a directory, and that Linux has not mounted.
//
// A line of /proc/self/mountinfo does not prove that the volume is there. systemd binds each writable folder
// of a unit onto itself, so a bare mount point has such a line too. That mount shows the same folder of the
// same device as the mount below it would, and counts only if the line of /etc/fstab asks for just that.
package volumes
