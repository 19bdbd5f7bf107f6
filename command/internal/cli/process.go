package cli

import (
	"net"
	"strconv"
	"strings"

	"paxon/process"
)

// ParseID reads the number of a process, as 4 or as p4. The error is a *UsageError.
func ParseID(s string) (process.ID, error) {
	n, err := strconv.ParseUint(strings.TrimPrefix(strings.ToLower(s), "p"), 10, 32)
	if err != nil {
		return 0, Usagef("process %q: expected an ID, such as 4", s)
	}
	return process.ID(n), nil
}

// ParseProcess reads ID=HOST:PORT. The error is a *UsageError.
func ParseProcess(s string) (id process.ID, address string, err error) {
	number, address, _ := strings.Cut(s, "=")
	if id, err = ParseID(number); err == nil {
		_, _, err = net.SplitHostPort(address)
	}
	if err != nil {
		return 0, "", Usagef("process %q: expected ID=HOST:PORT, such as 4=10.0.0.4:7101", s)
	}
	return id, address, nil
}
