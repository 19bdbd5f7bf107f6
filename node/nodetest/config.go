package nodetest

import (
	"cmp"
	"errors"
	"path/filepath"
	"strconv"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/node"
	"paxon/node/disks"
	"paxon/node/memory"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// Config describes the cluster of a test. The zero value stands for three processes of the default variant.
type Config struct {
	// Processes is the number of processes, by default 3, or as many as a Byzantine variant needs for one
	// liar. They are p1, p2 and so on.
	Processes int
	// Spares is the number of further processes, which follow these. They have node.Config.Join, and run once
	// the test calls Start. Node.Edit adds them at their Address.
	Spares int
	// Variant and Composition are those of node.Config. Set one at most.
	Variant     string
	Composition *seasons.Variant
	// Configure is called, if it is set, before each start of a process, and may change its configuration.
	// Each process has AutoInit, and Options of its own. An application that writes files should do so on
	// Storage.FS, outside the directory Dir: faults then affect them as well.
	Configure func(id process.ID, c *node.Config)
	// Open starts a process, by default node.Open. A test of a machine calls machine.Open here, and returns
	// the Node of the replica. The cluster closes only that Node, so Open also registers a t.Cleanup that
	// closes the replica. Otherwise a slow Apply outlives the test, and a bubble of testing/synctest panics.
	Open func(c node.Config) (*node.Node, error)
	// OpenRegisters starts a process of CASPaxos, in place of Open and Started. The test keeps the result.
	// The cluster then has all faults, and no Node, broadcast or leader.
	OpenRegisters func(c node.RegistersConfig) (*node.Registers, error)
	// Started is called, if it is set, after each start of a process. An application begins here, and knows
	// only what it has kept in files.
	Started func(n *node.Node)
	// Bandwidth returns, if it is set, the bits a second of the uplink and the downlink of a process. Zero is
	// no limit. The connections of a link share it, and a write waits while 4 MiB are queued before it.
	Bandwidth func(id process.ID) (up, down int64)
	// Patience is the longest that a method waits, by default a minute.
	Patience time.Duration
}

const (
	defaultProcesses = 3
	defaultPatience  = time.Minute
	// clusterName is the name of every cluster. They cannot reach each other anyway.
	clusterName = "test"
	// sharedDisks is the number of shared disks of a variant with summer. One of them may fail.
	sharedDisks = 3
	// segmentBytes is small, because a disk in memory copies the whole file at each fsync.
	segmentBytes = 256 << 10
)

func (c Config) complete() Config {
	if c.Processes == 0 {
		c.Processes = defaultProcesses
		if v := variant(node.Config{Variant: c.Variant, Composition: c.Composition}); v.Liars != nil {
			c.Processes = v.Usual(defaultProcesses)
		}
	}
	c.Patience = cmp.Or(c.Patience, defaultPatience)
	if c.OpenRegisters != nil {
		c.Started = nil
	}
	if c.Open == nil {
		c.Open = node.Open
	}
	return c
}

// configure returns the configuration for the next start of a process.
func (c *Cluster) configure(m *member, d *disk) (node.Config, error) {
	options := seasons.DefaultOptions()
	options.Omega.Failover = omega.ByHints
	config := node.Config{
		Cluster: clusterName, Process: m.id, Variant: c.config.Variant, Composition: c.config.Composition,
		Dir: m.id.String(), Peers: map[process.ID]string{}, Options: &options,
		Network: endpoint{c.network, m.id}, AutoInit: true,
	}
	for _, id := range append([]process.ID{m.id}, c.ids[:c.config.Processes]...) {
		config.Peers[id] = Address(id)
	}
	config.Join = int(m.id) > c.config.Processes
	config.Storage.FS, config.Storage.SegmentBytes = d, segmentBytes
	if c.config.Configure != nil {
		c.config.Configure(m.id, &config)
	}
	if config.Logger == nil && config.Slog == nil {
		level, err := logrus.ParseLevel(cmp.Or(config.Log, logrus.InfoLevel.String()))
		if err != nil {
			return config, err
		}
		logger := logrus.New()
		logger.SetOutput(&m.said)
		logger.SetFormatter(&logrus.TextFormatter{DisableColors: true, TimestampFormat: "15:04:05.000"})
		logger.SetLevel(level)
		config.Logger = logger
	}
	if config.Byzantine() {
		dir, err := c.credentials(config.Cluster)
		if err != nil {
			return config, err
		}
		config.TLS, config.Keys = cmp.Or(config.TLS, dir.TLS(m.id)), cmp.Or(config.Keys, dir.Keys(m.id))
	}
	if variant(config).Rows && config.Memory == "" {
		config.Memory = c.memory
		if _, err := config.FormatMemory(1, 0); !errors.As(err, new(*memory.FormattedError)) {
			return config, err
		}
	}
	if variant(config).Disks && len(config.Disks) == 0 && config.Memory == "" {
		var err error
		config.Disks, err = c.disks()
		return config, err
	}
	return config, nil
}

// Address returns where the other processes reach one.
func Address(id process.ID) string { return address(id).String() }

// variant returns that of a process, or the zero value if it is unknown.
func variant(config node.Config) seasons.Variant {
	if config.Composition != nil {
		return *config.Composition
	}
	v, _ := catalog.ByName(cmp.Or(config.Variant, catalog.Default)) // Open returns the error.
	return v
}

// formatDisks prepares the shared disks.
func formatDisks(dir string) (paths []string, err error) {
	for i := range sharedDisks {
		paths = append(paths, filepath.Join(dir, "disk"+strconv.Itoa(i+1)))
	}
	return paths, disks.Format(clusterName, paths)
}
