package memory

import "golang.org/x/sys/unix"

// boot names the present boot of the machine. It is empty if the system does not tell.
func boot() string {
	id, _ := unix.Sysctl("kern.bootsessionuuid")
	return id
}
