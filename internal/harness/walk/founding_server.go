package walk

import (
	"io/fs"
	"net"
	"path"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/node"
	"paxon/node/link"
	"paxon/process"
)

// volume is the state of the volume of a machine at a start.
type volume int

const (
	mounted volume = iota
	late           // It is in fstab, and not mounted yet.
	byHand         // It is not mounted yet, and fstab lacks it.
)

const mountPoint = "/volume-of-the-walk"

// below returns the path of a directory at the mount point.
func below(name string) string { return path.Join(mountPoint, name) }

// server is the machine of one process in a founding walk.
type server struct {
	id       process.ID
	dir      string // The name of the directory on its volume.
	snapshot string // That of a copy, or empty.
	volume   volume
	lost     bool    // It has lost a directory, or may have shown a wrong one to its peers.
	voted    bool    // It may have voted on dir.
	program  program // It is nil while the process is down.
}

// path returns the directory that a start finds.
func (s *server) path() string {
	if s.volume != mounted {
		return below("bare")
	}
	return below(s.dir)
}

// release frees a process that has ended.
func (s *server) release() {
	if s.program == nil {
		return
	}
	_ = s.program.Close() // The error is why it has ended.
	s.voted = s.voted || s.volume == mounted && coreOf(s.program).Founding() == nil
	s.program = nil
}

func (c *careless) configure(id process.ID, config *node.Config) {
	s := c.servers[id-1]
	config.Dir = s.path()
	tables := map[string]string{"/proc/self/mountinfo": "1 1 8:1 / / rw - ext4 /dev/sda1 rw\n"}
	if s.volume == mounted {
		tables["/proc/self/mountinfo"] += "2 1 8:2 / " + mountPoint + " rw - ext4 /dev/sda2 rw\n"
	}
	if s.volume != byHand && c.off != Fstab {
		tables["/etc/fstab"] = "/dev/sda2 " + mountPoint + " ext4 nofail 0 2\n"
	}
	config.Storage.FS = system{config.Storage.FS, tables, c.off == Charter}
	small(&config.Storage)
	config.AutoInit = c.off == Word
	if c.off != Listening {
		config.Network = outerNetwork{config.Network}
	}
	if c.subject != Registers {
		config.Timeouts = node.Timeouts{Heartbeat: heartbeat, Suspect: suspect}
	}
}

// opened notes a start, and lets p1 found the cluster. The other founders must do without a permission of
// their own.
func (c *careless) opened(id process.ID, p program) {
	c.servers[id-1].program = p
	if id == 1 && !c.silent {
		_ = coreOf(p).Init() // It fails only if a member has stopped the process already.
	}
}

func (c *careless) open(config node.Config) (*node.Node, error) {
	o := newOperator(c.t, Setting{Subject: c.subject})
	o.site = &site{hosts: map[process.ID]*host{config.Process: {id: config.Process}}}
	p, err := o.subject.open(config)
	if err != nil {
		return nil, err
	}
	c.opened(config.Process, p)
	return p.Node(), nil
}

func (c *careless) openRegisters(config node.RegistersConfig) (*node.Registers, error) {
	r, err := node.OpenRegisters(config)
	if err == nil {
		c.opened(config.Process, acceptor{r, newOperator(c.t, Setting{Subject: Registers})})
	}
	return r, err
}

// system adds the tables of mounts to a disk. It may hide the charter, so that each directory votes at once.
type system struct {
	vfs.FS
	tables       map[string]string
	hidesCharter bool
}

func (s system) Open(name string, options ...vfs.OpenOption) (vfs.File, error) {
	if text, is := s.tables[name]; is {
		return vfs.NewMemFile([]byte(text)), nil
	}
	if s.hidesCharter && path.Base(name) == "charter.json" {
		return nil, fs.ErrNotExist
	}
	return s.FS.Open(name, options...)
}

// outerNetwork is a network whose listeners seem to be beyond loopback. It still is all in memory.
type outerNetwork struct{ link.Network }

func (n outerNetwork) Listen(address string) (net.Listener, error) {
	l, err := n.Network.Listen(address)
	if err != nil {
		return nil, err
	}
	return outerListener{l}, nil
}

type outerListener struct{ net.Listener }

func (outerListener) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(192, 0, 2, 1), Port: 7101} }
