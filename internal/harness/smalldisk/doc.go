// Package smalldisk gives a file system a size, for tests of full disks. Files take their length in bytes.
package smalldisk
