package memory

import (
	"os"
	"strings"
)

// boot names the present boot of the machine. It is empty if the system does not tell.
func boot() string {
	id, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	return strings.TrimSpace(string(id))
}
