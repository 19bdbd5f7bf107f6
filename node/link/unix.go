package link

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// maxPath is the longest path of a Unix socket on all systems.
const maxPath = 103

// UnixPath returns the path of an address such as "unix:/run/paxon/p1.sock". The result is false for a
// host:port, also if the host is named unix. The error says why no socket can have the path.
func UnixPath(address string) (path string, is bool, err error) {
	path, is = strings.CutPrefix(address, "unix:")
	switch {
	case !is || strings.Trim(path, "0123456789") == "" && path != "":
		return "", false, nil
	case !filepath.IsAbs(path):
		err = errors.New("unix: and an absolute path")
	case len(path) > maxPath:
		err = fmt.Errorf("a path of at most %d bytes", maxPath)
	}
	return path, true, err
}

// Sockets is the default Network: TCP, and Unix sockets for addresses that have a UnixPath.
type Sockets struct{}

// Listen implements Network. It replaces a socket file that a killed process has left.
func (Sockets) Listen(address string) (net.Listener, error) {
	path, is, _ := UnixPath(address) // The system reports a path that it cannot use.
	if !is {
		return TCP{}.Listen(address)
	}
	l, err := net.Listen("unix", path)
	if errors.Is(err, syscall.EADDRINUSE) && abandoned(path) && os.Remove(path) == nil {
		return net.Listen("unix", path)
	}
	return l, err
}

// abandoned reports whether a file is a socket at which no process listens.
func abandoned(path string) bool {
	if file, err := os.Lstat(path); err != nil || file.Mode().Type() != fs.ModeSocket {
		return false
	}
	conn, err := net.Dial("unix", path)
	if err == nil {
		_ = conn.Close() // Nothing was written.
	}
	return errors.Is(err, syscall.ECONNREFUSED)
}

// Dial implements Network.
func (Sockets) Dial(ctx context.Context, address string) (net.Conn, error) {
	path, is, _ := UnixPath(address)
	if !is {
		return TCP{}.Dial(ctx, address)
	}
	var dialer net.Dialer
	return dialer.DialContext(ctx, "unix", path)
}
